using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Modules;
using FlameEdge.Onnx.CExport;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Topology;
using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace FlameEdge.View.Jobs;

/// <summary>Passes on job files and commands from the page to the controller, and fetches its models.</summary>
internal sealed class JobPosts(FlameEdgeClient client, PageRequests requests)
{
    /// <summary>
    /// The maximum size of a request with a job file, in bytes. Controllers accept 4 MiB, and JSON escaping can make a text longer.
    /// </summary>
    public const int LongestFile = 8 << 20;

    /// <summary>Pauses, resumes, stops or deletes a job, or withdraws versions of it.</summary>
    public async Task ControlAsync(HttpContext context)
    {
        if (await PageRequests.ReadAsync(context, JobJson.Default.JobRequest) is not { } request)
        {
            return;
        }

        await (
            request switch
            {
                { Command: "withdraw", Versions: [_, ..] versions } when versions.All(version => IsVersionOf(request.Name, version)) =>
                    DoAsync(context, token => WithdrawAsync(versions, token)),
                { Name: { Length: > 0 } name } when CommandOf(request.Command) is { } command => DoAsync(context, token =>
                    client.ControlAsync(name, command, token)
                ),
                _ => PageRequests.RefuseAsync(context),
            }
        );
    }

    /// <summary>Submits a job file.</summary>
    public async Task SubmitAsync(HttpContext context)
    {
        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = LongestFile;
        if (await PageRequests.ReadAsync(context, JobJson.Default.JobFile) is not { } file)
        {
            return;
        }

        if (string.IsNullOrWhiteSpace(file.Text))
        {
            await Refusal.SendAsync(context, StatusCodes.Status400BadRequest, "The file is empty. Choose a job file, such as job.yaml.");
            return;
        }

        var name = string.IsNullOrWhiteSpace(file.File) ? "job" : file.File;
        await StartAsync(context, token => client.SubmitTextAsync(file.Text, name, token));
    }

    /// <summary>Submits the job of a dataset.</summary>
    public async Task LearnAsync(HttpContext context)
    {
        if (await PageRequests.ReadAsync(context, JobJson.Default.LearnRequest) is not { } request)
        {
            return;
        }

        await (
            request.Dataset is { Length: > 0 } dataset
                ? StartAsync(context, token => client.LearnAsync(dataset, request.IsShared, token))
                : PageRequests.RefuseAsync(context)
        );
    }

    /// <summary>Sends the <c>predictor.onnx</c> of the job that the query names, or with <c>format=c</c> its C header.</summary>
    /// <remarks>A Torch module is sent as its <c>model.safetensors</c>.</remarks>
    public Task SendModelAsync(HttpContext context) => DoAsync(context, async token =>
        {
            var model = await client.FetchPredictorAsync(context.Request.Query["name"].ToString(), token);
            if (context.Request.Query["format"] == "c")
            {
                const string Where = "this model";
                model = CHeader.Of(PredictorFile.Parse(model.ToArray(), Where), Where).Content;
            }

            context.Response.StatusCode = StatusCodes.Status200OK;
            context.Response.ContentType = ModuleFile.IsSafetensors(model.Span) ? "application/x-safetensors" : "application/octet-stream";
            context.Response.ContentLength = model.Length;
            await context.Response.Body.WriteAsync(model, context.RequestAborted);
        });

    private async Task WithdrawAsync(IEnumerable<string> versions, CancellationToken cancellationToken)
    {
        foreach (var version in versions)
        {
            await client.WithdrawVersionAsync(version, cancellationToken);
        }
    }

    private Task StartAsync(HttpContext context, Func<CancellationToken, Task<JobStatus>> submit) => DoAsync(context, async token =>
        {
            var status = await submit(token);
            context.Response.StatusCode = StatusCodes.Status200OK;
            await context.Response.WriteAsJsonAsync(new(status.Job), JobJson.Default.JobName, cancellationToken: token);
        });

    private Task DoAsync(HttpContext context, Func<CancellationToken, Task> doAsync) => requests.DoAsync(context, async token =>
        {
            try
            {
                await doAsync(token);
            }
            catch (FlameEdgeException error) when ((error as ChannelException ?? error.InnerException) is ChannelException refused)
            {
                throw new ChannelException(JobRights.Explain(refused), error);
            }
        });

    private static bool IsVersionOf(string? job, string? version) =>
        version is not null && LearnedModelName.Read(version) is { Version: not null } name && name.Job == job;

    private static JobCommand? CommandOf(string? word) =>
        word switch
        {
            "pause" => JobCommand.Pause,
            "resume" => JobCommand.Resume,
            "stop" => JobCommand.Stop,
            "delete" => JobCommand.Delete,
            _ => null,
        };
}
