using System.CommandLine;
using FlameEdge.Agent.Output;
using FlameEdge.Agent.Reading;
using FlameEdge.Running;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent.Verbs;

/// <summary>The arguments that all job verbs share: the job's path, and the values that override its file.</summary>
internal sealed class JobArguments
{
    private readonly Argument<string> _path = new("PATH");
    private readonly Option<string[]> _sets = new("--set")
    {
        Description = "set a parameter of the job, or a key by its path, such as rounds.count=3; can be given several times",
        HelpName = "name=value",
    };
    private readonly Option<string> _format = new("--format") { Description = "format of the output" };
    private readonly Option<string?> _encoding = EncodingOption.Create();

    private readonly Command _verb;
    private readonly JobSource _source;

    public JobArguments(Command verb, JobSource source, params string[] formats)
    {
        _verb = verb;
        _source = source;
        _path.Description = source.ReadsYaml
            ? "a job file (YAML or JSON), a folder with a job.yaml or job.json, or a job folder of Flame"
            : "a job file in JSON, a folder with a job.json, or a job folder of Flame; `flame-edge job json` converts YAML";
        verb.Add(_path);
        verb.Add(_sets);
        if (formats.Length > 0)
        {
            _format.DefaultValueFactory = _ => formats[0];
            _format.AcceptOnlyFromAmong(formats);
            verb.Add(_format);
        }
    }

    /// <summary>Adds <c>--encoding</c>, for a verb whose job is to read its tables.</summary>
    public JobArguments WithEncoding()
    {
        _verb.Add(_encoding);
        return this;
    }

    /// <summary>Sets the verb's action: read the job, and show it as a table or as JSON.</summary>
    public void Show(IReadOnlySet<string>? programs, Action<TextWriter, JobPlan> table, Action<TextWriter, JobPlan> json) =>
        _verb.SetAction(parsed =>
        {
            if (Read(parsed, programs) is not { } plan)
            {
                return ExitCode.BadJob;
            }

            (Format(parsed) == "json" ? json : table)(parsed.InvocationConfiguration.Output, plan);
            return ExitCode.Ok;
        });

    public string Path(ParseResult parsed) => parsed.GetValue(_path)!;

    public IReadOnlyList<string> Sets(ParseResult parsed) => parsed.GetValue(_sets) ?? [];

    public string? Encoding(ParseResult parsed) => parsed.GetValue(_encoding);

    /// <summary>Adds to the help text of the path, for a verb whose path may name something other than a job.</summary>
    public void DescribePath(string more) => _path.Description += more;

    public string Format(ParseResult parsed) => parsed.GetValue(_format)!;

    /// <summary>Reads the job and reports problems on standard error; null if the job was rejected.</summary>
    public JobPlan? Read(ParseResult parsed, IReadOnlySet<string>? programs, IReadOnlySet<RoleName>? rolesHere = null) =>
        ReadWhole(parsed, programs, rolesHere).Plan;

    /// <summary>Reads the job of a run, and reports problems on standard error.</summary>
    /// <param name="folderOf">The folder of a job's results.</param>
    public async Task<(JobReading Reading, StoredJob? Job)> ReadForRunAsync(
        ParseResult parsed,
        IReadOnlySet<string> programs,
        IReadOnlySet<RoleName>? rolesHere,
        Func<JobPlan, string> folderOf,
        bool isResume,
        CancellationToken cancellationToken
    )
    {
        var error = parsed.InvocationConfiguration.Error;
        using var loggers = Loggers.ToError(error);
        var file = new JobFileRun(
            (sets, encoding) => _source.Read(Path(parsed), sets, programs, rolesHere, encoding),
            folderOf,
            error.WriteLine
        );
        var read = await file.ReadAsync(Sets(parsed), Encoding(parsed), isResume, loggers.CreateLogger<RunFolder>(), cancellationToken);
        Reports.Write(error, read.Reading.Found);
        return read;
    }

    /// <summary>Reads the job, reports problems on standard error, and returns the full result.</summary>
    public JobReading ReadWhole(ParseResult parsed, IReadOnlySet<string>? programs, IReadOnlySet<RoleName>? rolesHere = null)
    {
        var reading = _source.Read(parsed.GetValue(_path) ?? "", Sets(parsed), programs, rolesHere, Encoding(parsed));
        Reports.Write(parsed.InvocationConfiguration.Error, reading.Found);
        return reading;
    }
}
