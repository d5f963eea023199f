using System.CommandLine;
using FlameEdge.Running;

namespace FlameEdge.Agent.Verbs;

/// <summary>The options of <c>run</c>, other than those for the job and the broker.</summary>
internal sealed class RunVerbOptions
{
    /// <summary>Adds the options to the verb. Only the tool gets <c>--port</c> and <c>--simulate</c>.</summary>
    public RunVerbOptions(Command verb, HostParts parts)
    {
        var isTool = parts.Tool is not null;
        Worker.Required = !isTool;
        Runtime.Description = $"runtime for a job that names none: {string.Join(", ", parts.Engines.Select(engine => engine.Name))}";
        Runtime.Validators.Add(option => RunOptionChecks.Runtime(option, parts.Engines));
        Port.Validators.Add(RunOptionChecks.Port);
        Folder.Validators.Add(RunOptionChecks.Folder);
        foreach (var option in new Option[] { Worker, Runtime, Trainer, Folder, Resume, Replay, Telemetry })
        {
            verb.Add(option);
        }

        if (isTool)
        {
            verb.Add(Port);
            verb.Add(Simulate);
        }
    }

    public Option<int> Port { get; } =
        new("--port")
        {
            Description = "port of the broker that this command starts; 0 takes a free one",
            HelpName = "N",
            DefaultValueFactory = static _ => 0,
        };

    public Option<string[]> Worker { get; } =
        new("--worker") { Description = "run only this worker, such as trainer_0; can be given several times", HelpName = "ID" };

    public Option<string?> Folder { get; } =
        new("--out") { Description = "folder for the results and the state; by default out/ and the job's name", HelpName = "DIR" };

    public Option<bool> Resume { get; } = new("--resume") { Description = "continue the run that was interrupted in this folder" };

    public Option<string?> Replay { get; } =
        new("--replay")
        {
            Description = "repeat the run of this result.json: count the same workers in the same rounds",
            HelpName = "RESULT",
        };

    public Option<string[]> Trainer { get; } =
        new("--trainer")
        {
            Description =
                "command of a trainer that a job of kind own names, such as 'defects=python3 train.py'; can be given several times",
            HelpName = "NAME=COMMAND",
        };

    public Option<string?> Runtime { get; } = new("--runtime") { HelpName = "NAME" };

    public Option<string?> Telemetry { get; } =
        new("--telemetry")
        {
            Description =
                "JSON file with a list of telemetry datasets, or an agent's configuration with that list; "
                + "this command collects their messages from the broker",
            HelpName = "FILE",
        };

    public Option<bool> Simulate { get; } = new("--simulate") { Description = "for many workers: use no broker, and store no updates" };
}
