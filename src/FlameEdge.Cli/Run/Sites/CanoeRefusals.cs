using System.CommandLine;
using FlameEdge.Diagnostics;
using FlameEdge.Planning;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Run.Sites;

/// <summary>Refuses the options and settings of <c>run</c> that cannot work with <c>--canoe</c>, or that would have no effect.</summary>
internal static class CanoeRefusals
{
    private const string OnlyClasses = "sites borrow classes";
    private const string ForNumbers = "For a number, leave out --canoe, or write a job file with canoe.value";
    private const string NoTrees = "sites borrow parts of networks, not of trees. Leave out the setting, or --canoe";

    private static readonly (string Option, string Reason)[] s_options =
    [
        ("--ahead", $"it forecasts a number, and {OnlyClasses}. Leave out --canoe to forecast with one shared model"),
        ("--replay", "it repeats the rounds of a federated run, and sites have no rounds. Leave it out"),
        ("--telemetry", "the sites learn from their files. For sensors, write a job file with canoe: { live: true }"),
        ("--trainer", "a site must reach into its network, and an own loop hides it. Export the network, and give it with --model"),
    ];

    /// <summary>Checks what can be checked before the files are read.</summary>
    /// <exception cref="TopologyException">An option or a setting cannot work.</exception>
    public static void OfOptions(ParseResult parsed, JobSettings settings)
    {
        foreach (var (option, reason) in s_options.Where(one => parsed.GetResult(one.Option) is not null))
        {
            throw Refusal(option, reason);
        }

        switch (parsed.GetValue<string?>("--predict"))
        {
            case "number":
                throw Refusal("--predict number", $"{OnlyClasses}. {ForNumbers}");
            case "input":
                throw Refusal("--predict input", $"it learns without labels, and {OnlyClasses}. Leave out one of the two");
        }

        foreach (var key in settings.Keys)
        {
            if (ReasonAgainst(key.Split('.')) is { } reason)
            {
                throw Refusal($"--set {key}", reason);
            }
        }
    }

    /// <summary>Checks what the files and the model have decided.</summary>
    /// <exception cref="TopologyException">Sites cannot learn this job.</exception>
    public static void OfJob(JobOutline job)
    {
        if (job.Model.IsTrees)
        {
            throw Refusal($"--set model.kind={job.Model.Kind}", NoTrees);
        }

        if (job.PredictsInput)
        {
            throw Refusal("this --model", $"it has learned without labels, and {OnlyClasses}. Name a classifier, or leave out --canoe");
        }

        if (job.PredictsNumbers)
        {
            throw Refusal(
                job.Label.Length > 0 ? $"the measured values of '{job.Label}'" : "a model that predicts a number",
                $"{OnlyClasses}. If the values are classes, add --predict class. {ForNumbers}"
            );
        }
    }

    /// <summary>Checks the model as the settings have changed it.</summary>
    /// <exception cref="TopologyException">No site could lend a part of this model.</exception>
    public static void OfModel(ModelSpec? model)
    {
        if (model is { Kind: "softmax" or "linear" } or { Kind: "mlp", Hidden.Count: 0 })
        {
            throw Refusal("--set for a model without a hidden layer", "a helper lends units of such a layer. Leave out the setting");
        }
    }

    private static string? ReasonAgainst(string[] key) =>
        key switch
        {
            ["rounds", not "patience", ..] or ["training", "epochs" or "steps"] =>
                "a site learns batch after batch, without rounds. To learn longer, add --set canoe.batches=N",
            ["training", "learningRate"] => "a site has its own step sizes. Write --set canoe.learningRate=RATE",
            ["training", "optimizer" or "learningRateDecay" or "momentum" or "nesterov" or "beta1" or "beta2" or "loss", ..] =>
                "a site has a fixed optimizer and loss. Leave out the setting, or --canoe",
            ["optimizer" or "robust" or "privacy" or "secureAggregation" or "personal" or "sampler", ..] =>
                "it is about the updates of a shared model, and sites send none. Leave out the setting, or --canoe",
            ["model", "trees" or "depth"] => NoTrees,
            ["predict"] => $"{OnlyClasses}. For labels that are numbers of classes, write --predict class",
            ["canoe", "live" or "stream" or "value", ..] => "such sites need other datasets than these files. Write a job file for them",
            _ => null,
        };

    private static TopologyException Refusal(string what, string reason) => new($"--canoe does not work with {what}: {reason}");
}
