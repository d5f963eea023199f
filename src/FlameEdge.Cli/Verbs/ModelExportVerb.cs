using System.Buffers;
using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Agent.Reading;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Checking;
using FlameEdge.Cli.Output;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Predicting;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Verbs;

/// <summary>
/// <c>model export</c>: writes a plain ONNX file for inference, from a job's learned model or from a file made for training.
/// It also writes a predictor as a C header.
/// </summary>
internal static class ModelExportVerb
{
    public static Command Create(JobSource jobs, TimeProvider time)
    {
        var verb = new Command(
            "export",
            "Write a predictor as a C header for microcontrollers, or the model of a job or a training file as plain ONNX for inference."
        );
        var arguments = new JobArguments(verb, jobs).WithEncoding();
        arguments.DescribePath("; or an ONNX file, which for a C header is the predictor.onnx of a run");
        var parameters = new Option<string?>("--parameters")
        {
            Description = "the model.parameters of a run of this job; by default the untrained values that the model starts with",
            HelpName = "FILE",
        };
        var output = new Option<string>("--output")
        {
            Description = "file to write",
            HelpName = "FILE",
            Required = true,
        };
        verb.Add(parameters);
        verb.Add(output);
        var headers = new HeaderArguments(verb);
        verb.SetAction(parsed =>
        {
            var target = parsed.GetValue(output)!; // The option is required.
            var isOnnx = arguments.Path(parsed).EndsWith(".onnx", StringComparison.OrdinalIgnoreCase);
            if (headers.IsChosen(parsed, target))
            {
                if (!isOnnx || parsed.GetValue(parameters) is not null || arguments.Sets(parsed).Count > 0)
                {
                    throw new TopologyException(
                        "A C header is not made from a job. Name the predictor.onnx of a run, without --parameters and --set."
                    );
                }

                var header = headers.HeaderOf(parsed, arguments.Path(parsed));
                Write(target, header.Content);
                parsed.InvocationConfiguration.Output.WriteLine(HeaderArguments.NeedsOf(header));
            }
            else if (isOnnx)
            {
                Write(target, PlainModel.Of(arguments.Path(parsed)));
            }
            else if (arguments.Read(parsed, programs: null) is { } plan)
            {
                using (var progress = new WorkProgress(parsed.InvocationConfiguration.Error, time))
                {
                    Write(target, Exported(plan, parsed.GetValue(parameters), progress));
                }

                if (parsed.GetValue(parameters) is null)
                {
                    parsed.InvocationConfiguration.Error.WriteLine(Untrained(plan.Job));
                }
            }
            else
            {
                return ExitCode.BadJob;
            }

            parsed.InvocationConfiguration.Output.WriteLine($"wrote {Path.GetFullPath(target)}");
            return ExitCode.Ok;
        });
        return verb;
    }

    private static string Untrained(JobSpec job) =>
        "warning: the file has the untrained values that the job starts with, and nothing that a run has learned. "
        + (
            job.Canoe.IsLive ? "A live site writes no model file."
            : job.Graph.Roles.Any(static role => role.Program == Programs.Site) ? "A run writes each site's model to SITE/predictor.onnx."
            : "Add --parameters with the model.parameters of a run, or use the run's predictor.onnx."
        );

    private static byte[] Exported(JobPlan plan, string? parameters, WorkProgress progress)
    {
        var spec = plan.Job.Model ?? throw new TopologyException($"job '{plan.Job.Name}' names no model: add a section 'model'");
        if (spec.HasNoPredictor)
        {
            throw new TopologyException(OwnModel.NoPredictor);
        }

        if (plan.Job.Datasets.Values.Any(static dataset => dataset.Source is { IsTexture: true }))
        {
            throw new TopologyException("the texture of pictures needs the scale that a run has found; use the model.onnx of that run");
        }

        var run = new DryRun(plan, new(plan), [new OnnxEngine()], new(fetched: null), needsTwoClasses: false, share =>
            progress.Report("checking", share)
        );
        var data = spec is { Input: not null, Classes: not null } ? null : run.Describe(CancellationToken.None);
        if ((spec.Input ?? data?.SampleShape) is not { } shape || (spec.Classes ?? data?.Count) is not { } classes)
        {
            throw run.Faults is [var fault, ..]
                ? fault.Error
                : new TopologyException(
                    $"job '{plan.Job.Name}' does not give the model's shape, and its data is on the gateways: "
                        + $"add model.input{(spec.Classes is null ? " and model.classes" : "")}"
                );
        }

        var start = ForwardModel.Of(plan.Job, spec, shape, classes, parameters: null);
        if (parameters is null)
        {
            return start;
        }

        try
        {
            return ForwardModel.Of(plan.Job, spec, shape, classes, File.ReadAllBytes(parameters));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or PayloadException or ModelMismatchException)
        {
            throw new ModelMismatchException(
                $"--parameters {parameters}: {error.Message.TrimEnd('.')}. Give model.parameters of a run of this job.",
                error
            );
        }
    }

    private static void Write(string path, byte[] model)
    {
        try
        {
            if (Path.GetDirectoryName(Path.GetFullPath(path)) is { } folder)
            {
                Directory.CreateDirectory(folder);
            }

            DurableFile.Write(path, new ReadOnlySequence<byte>(model));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new StateException(
                $"--output {path} cannot be written: {error.Message} Name a file in a writable folder with free space.",
                error
            );
        }
    }
}
