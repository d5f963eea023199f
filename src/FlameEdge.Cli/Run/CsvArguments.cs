using System.CommandLine;
using System.CommandLine.Parsing;
using FlameEdge.Agent.Output;
using FlameEdge.Agent.Reading;
using FlameEdge.Agent.Running;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Output;
using FlameEdge.Cli.Run.Sites;
using FlameEdge.Data.Csv.Times;
using FlameEdge.Diagnostics;
using FlameEdge.Planning;
using FlameEdge.Running;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Cli.Run;

/// <summary>The part of <c>run</c>'s command line that names data files in place of a job.</summary>
internal sealed class CsvArguments(JobSource source, KindCatalog kinds, TimeProvider time) : IJobMaker
{
    private readonly Argument<string[]> _more = new("FILE") { Description = "more files or folders", Arity = ArgumentArity.ZeroOrMore };

    private readonly Option<string?> _label = new("--label")
    {
        Description = "learn to predict this column of the CSV files, without a job file; each file is one gateway",
        HelpName = "COLUMN",
    };

    private readonly Option<string[]> _ignore = new("--ignore")
    {
        Description = "with --label: do not learn from this column; can be given several times",
        HelpName = "COLUMN",
    };

    private readonly Option<int?> _window = new("--window")
    {
        Description = "with --label or recordings: the rows are samples of a signal; learn from windows of N rows",
        HelpName = "N",
    };

    private readonly Option<string?> _ahead = new("--ahead")
    {
        Description = "with --label: forecast its value this much later, such as 24h; the model also gets each row's hour and weekday",
        HelpName = "TIME",
    };

    private readonly Option<string?> _model = new("--model")
    {
        Description = "without a job file: train this network, and not a built-in model",
        HelpName = "FILE.onnx",
    };

    private readonly Option<string?> _predict = new("--predict")
    {
        Description =
            "with --label: learn a class or a number; by default the label's values decide. "
            + "For pictures, sound and arrays, input learns what is usual, without labels",
    };

    private readonly Option<string?> _mean = new("--mean")
    {
        Description = "with --model: the means that the network was trained with, such as 0.485,0.456,0.406; by default those of the files",
        HelpName = "VALUES",
    };

    private readonly Option<string?> _deviation = new("--deviation")
    {
        Description = "the deviation for each value of --mean, such as 0.229,0.224,0.225",
        HelpName = "VALUES",
    };

    private readonly Option<string?> _timeFormat = new("--time-format")
    {
        Description = "with --label: the form of the times in an export with a row for each tag, such as 'dd/MM/yyyy HH:mm'",
        HelpName = "FORMAT",
    };

    private readonly Option<bool> _canoe = new("--canoe")
    {
        Description =
            "without a job file: each file, or each of several folders, is a site that learns its own model "
            + "and borrows the classes that it lacks",
    };

    private readonly Option<bool> _allFolders = new("--all-folders")
    {
        Description = "with --predict input: learn all subfolders as usual, also those beside a folder such as good",
    };

    /// <inheritdoc/>
    public void AddTo(Command verb, JobArguments job)
    {
        job.DescribePath(
            "; or, with --label, a CSV file, a folder of them or a pattern such as press-*.csv; "
                + "or an npz file, or a folder with a subfolder of pictures or recordings for each class"
        );
        _predict.AcceptOnlyFromAmong("class", "number", "input");
        _more.Validators.Add(RefuseOptions);
        verb.Add(_more);
        foreach (
            var option in new Option[]
            {
                _label,
                _canoe,
                _ignore,
                _window,
                _ahead,
                _model,
                _mean,
                _deviation,
                _predict,
                _allFolders,
                _timeFormat,
            }
        )
        {
            verb.Add(option);
        }
    }

    /// <inheritdoc/>
    public async Task<IMadeJob?> MakeAsync(
        ParseResult parsed,
        JobArguments job,
        string? folder,
        bool isResume,
        CancellationToken cancellationToken
    )
    {
        string[] paths = [job.Path(parsed), .. parsed.GetValue(_more) ?? []];
        var label = parsed.GetValue(_label);
        var format = SampleJobMaker.FormatOf(paths[0], hasLabel: label is not null);
        if (label is null && format is null && !FileSearch.NamesData(paths[0]))
        {
            TableFolders.Refuse(paths[0]);
            RequireJobAlone(parsed, paths);
            return null;
        }

        var problems = new SpecProblems();
        var settings = new JobSettings(source.Overrides(job.Sets(parsed), problems), kinds, job.Encoding(parsed));
        if (!problems.IsEmpty)
        {
            throw JobSettings.Refusal(problems);
        }

        if (parsed.GetValue(_canoe))
        {
            CanoeRefusals.OfOptions(parsed, settings);
        }

        var request = new CsvRequest(paths, label, parsed.GetValue(_ignore) ?? [], parsed.GetValue(_window), parsed.GetValue(_predict))
        {
            IsCanoe = parsed.GetValue(_canoe),
            LearnsAllFolders = parsed.GetValue(_allFolders),
            Ahead = AheadOf(parsed),
            TimeFormat = TimeFormat.Of(parsed.GetValue(_timeFormat)),
            Model = parsed.GetValue(_model) is { } network ? ModelOf(network) : null,
            Mean = parsed.GetValue(_mean)?.Split(',', StringSplitOptions.TrimEntries) ?? [],
            Deviation = parsed.GetValue(_deviation)?.Split(',', StringSplitOptions.TrimEntries) ?? [],
        };
        if (request.Mean.Count != request.Deviation.Count || request is { Mean.Count: > 0, Model: null })
        {
            throw new TopologyException("--mean and --deviation belong to --model; give both, with one value for each channel or column");
        }

        using var progress = new WorkProgress(parsed.InvocationConfiguration.Error, time);
        var error = progress.Beside(parsed.InvocationConfiguration.Error);
        using var loggers = Loggers.ToError(error);
        var maker = MakerOf(format, request with { Progress = progress }, settings, error, cancellationToken);
        return await new DataJob(maker, settings, loggers.CreateLogger<RunFolder>()).MakeAsync(folder, isResume, cancellationToken);
    }

    private static IDataJobMaker MakerOf(
        string? format,
        CsvRequest request,
        JobSettings settings,
        TextWriter error,
        CancellationToken cancellationToken
    )
    {
        if (format is not null)
        {
            return new SampleJobMaker(format, request, settings, error);
        }

        if (request.Predict == "input")
        {
            throw new TopologyException(
                "--predict input is for pictures, sound and arrays. For tables, write predict: input in a job file"
            );
        }

        var maker = new CsvJobMaker(request, settings, error);
        return string.IsNullOrWhiteSpace(request.Label) ? throw maker.ListColumns(cancellationToken) : maker;
    }

    private static GivenModel ModelOf(string path) =>
        File.Exists(path)
            ? GivenModel.Of(new() { Kind = "onnx", Path = Path.GetFullPath(path) })
            : throw new ModelMismatchException(
                $"--model {path}: the file does not exist. Name an ONNX file, or choose a built-in model with --set model.kind=KIND"
            );

    // The parser takes every unknown word for a file, even a mistyped option. If there is only one word, the job reader reports it.
    private static void RefuseOptions(ArgumentResult result)
    {
        var arguments = result is { Tokens.Count: > 0, Parent: CommandResult verb } ? verb.Children.OfType<ArgumentResult>() : [];
        var words = arguments.SelectMany(argument => argument.Tokens).Select(token => token.Value);
        if (words.FirstOrDefault(word => word.StartsWith('-') && !Path.Exists(word)) is { } option)
        {
            result.AddError($"there is no option '{option.Split('=')[0]}'");
        }
    }

    private TimeSpan? AheadOf(ParseResult parsed)
    {
        if (parsed.GetValue(_ahead) is not { } text)
        {
            return null;
        }

        if (parsed.GetValue(_window) is not null || parsed.GetValue(_predict) is not (null or "number"))
        {
            throw new TopologyException("--ahead forecasts a number from single rows; leave out --window and --predict");
        }

        return Durations.TryParse(text.Replace(" ", "", StringComparison.Ordinal), out var ahead)
            ? ahead
            : throw new TopologyException($"--ahead {text}: give a time above 0 and up to 366d with its unit, such as 15m, 24h or 7d");
    }

    private void RequireJobAlone(ParseResult parsed, string[] paths)
    {
        if (parsed.GetValue(_canoe))
        {
            throw new TopologyException(
                Path.Exists(paths[0])
                    ? $"--canoe makes a job from data files, but {paths[0]} is none. A job file names its own sites: leave out --canoe"
                    : $"{paths[0]}: the file does not exist; check the path"
            );
        }

        if (
            Array.Find<Option>([_ignore, _window, _ahead, _model, _predict], option => parsed.GetResult(option) is { Implicit: false }) is
            { } given
        )
        {
            throw new TopologyException(
                $"{given.Name} needs CSV files and --label. For a job file, write the key '{given.Name.TrimStart('-')}' in that file"
            );
        }

        if ((parsed.GetValue(_mean) ?? parsed.GetValue(_deviation)) is not null)
        {
            throw new TopologyException(
                "--mean and --deviation belong to --model. For a job file, write them under 'standardize' in that file"
            );
        }

        if (parsed.GetValue(_allFolders))
        {
            throw new TopologyException("--all-folders needs folders and --predict input. A job file names its folders under 'path'");
        }

        if (parsed.GetValue(_timeFormat) is not null)
        {
            throw new TopologyException("--time-format needs CSV files and --label. For a job file, write times like 2025-01-31 14:05");
        }

        if (paths is [var job, var surplus, ..])
        {
            throw new TopologyException($"'{surplus}' follows the job {job}: give one job, or CSV files with --label COLUMN");
        }
    }
}
