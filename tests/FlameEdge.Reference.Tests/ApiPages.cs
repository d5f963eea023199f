using System.Reflection;
using FlameEdge.Agent;
using FlameEdge.Agent.Reading;
using FlameEdge.Channels;
using FlameEdge.Cli;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Federated;
using FlameEdge.Hosting;
using FlameEdge.LiteDb;
using FlameEdge.Models;
using FlameEdge.Models.Loops;
using FlameEdge.Mqtt;
using FlameEdge.Onnx;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Tasklets.Messages;
using FlameEdge.Testing;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;
using FlameEdge.Torch;
using Microsoft.Extensions.DependencyInjection;

namespace FlameEdge.Reference.Tests;

/// <summary>
/// The folder api: a page for each package, and for each part of the core, with its public types as C# and their summaries.
/// </summary>
internal static class ApiPages
{
    private const string Infrastructure =
        "Types that are marked as *infrastructure* connect the parts of FlameEdge. Most programs never name them.";

    // What programs begin with; the other namespaces follow by name.
    private static readonly string[] s_first =
    [
        "FlameEdge",
        "FlameEdge.Hosting",
        "FlameEdge.Tasklets",
        "FlameEdge.Topology",
        "FlameEdge.Models",
        "FlameEdge.Rounds",
        "FlameEdge.Parameters",
    ];

    // Of the core's hundreds of types those that programs are made of.
    private static readonly (string Task, Type[] Types)[] s_tasks =
    [
        ("read a job", [typeof(JobReader), typeof(Expansion), typeof(JobPlan)]),
        ("run a job", [typeof(JobRunner), typeof(JobSetup), typeof(StandardRoles), typeof(IJobObserver)]),
        ("read its results", [typeof(JobResult), typeof(RoundResult), typeof(WorkerVerdict)]),
        (
            "write a role of your own",
            [typeof(RoleCatalog), typeof(IRole), typeof(RoleContext), typeof(Step), typeof(Chain), typeof(SynchronousTrainer)]
        ),
        ("send records between your roles", [typeof(MessageChannel)]),
        ("bring rows of your own", [typeof(Dataset), typeof(IBatchSource)]),
        ("train with a loop of your own", [typeof(OwnTrainer), typeof(TrainerSite), typeof(TrainerRound), typeof(IWeights)]),
        ("train with an engine of your own", [typeof(IEngine), typeof(ITrainer)]),
        ("read and post messages of a fleet", [typeof(IBulletin), typeof(BulletinTopic), typeof(JobStatus), typeof(AgentState)]),
    ];

    /// <summary>The packages in the order of their use, with an assembly each.</summary>
    public static IReadOnlyDictionary<string, Assembly> Packages { get; } =
        new OrderedDictionary<string, Assembly>(StringComparer.Ordinal)
        {
            ["FlameEdge"] = typeof(JobSource).Assembly,
            ["FlameEdge.Core"] = typeof(JobRunner).Assembly,
            ["FlameEdge.Mqtt"] = typeof(MqttSession).Assembly,
            ["FlameEdge.Onnx"] = typeof(OnnxEngine).Assembly,
            ["FlameEdge.Torch"] = typeof(TorchEngine).Assembly,
            ["FlameEdge.LiteDb"] = typeof(LiteDbStateStore).Assembly,
            ["FlameEdge.Agent"] = typeof(AgentHost).Assembly,
            ["FlameEdge.Cli"] = typeof(FlameEdgeHost).Assembly,
        };

    /// <summary>The parts of the core: its namespaces with all below them.</summary>
    public static IReadOnlyList<string> CoreParts { get; } = [.. Namespaces(Core).Select(static group => PartOf(group.Key)).Distinct()];

    /// <summary>The public types of all packages, without nested ones.</summary>
    public static IEnumerable<Type> AllTypes => Packages.Values.SelectMany(TypesOf);

    /// <summary>The types that guides, samples and templates use. The pages mark all others as infrastructure.</summary>
    public static HashSet<Type> ForUsers { get; } = FindForUsers();

    private static Assembly Core => typeof(JobRunner).Assembly;

    /// <summary>The start page.</summary>
    public static string WriteIndex()
    {
        var page = new Markdown("Types and members for C#", "the XML comments in src");
        page.Paragraph("[csharp.md](../../csharp.md) shows how to use FlameEdge in a program.");
        page.Heading(2, "Types to begin with");
        page.Paragraph("The guides and samples use these types.");
        foreach (var (package, assembly) in Packages.Where(static package => TypesOf(package.Value).Any(ForUsers.Contains)))
        {
            page.Heading(3, $"In the package {package}");
            var rows =
                from type in TypesOf(assembly).Where(ForUsers.Contains)
                let file = assembly == Core ? PartOf(type.Namespace!) : package // Ours have a namespace.
                select (string[])[$"[{NameOf(type)}]({file}.md{Markdown.Anchor(NameOf(type))})", FirstSentence(ApiType.Summary(type))];
            page.Table(["type", "what it is"], [.. rows]);
        }

        page.Heading(2, "All types");
        page.Paragraph(
            $"These pages list all public types of each package. {Infrastructure} The package `FlameEdge` also brings "
                + "`FlameEdge.Core`, `FlameEdge.Mqtt`, `FlameEdge.Onnx` and `FlameEdge.LiteDb`."
        );
        page.Table(
            ["package", "what it is for"],
            [.. Packages.Select(package => (string[])[$"[{package.Key}]({package.Key}.md)", Description(package.Value)])]
        );
        return page.ToString();
    }

    /// <summary>The page of a package.</summary>
    public static string Write(string package)
    {
        var assembly = Packages[package];
        var page = new Markdown(package, "the XML comments in src");
        page.Paragraph(Description(assembly));
        var isCore = assembly == Core;
        if (isCore)
        {
            page.Paragraph("Most programs need only a few of these types:");
            page.Table(
                ["to", "use"],
                [
                    .. s_tasks.Select(task =>
                        (string[])
                            [
                                task.Task,
                                string.Join(
                                    ", ",
                                    task.Types.Select(type => $"[{type.Name}]({PartOf(type.Namespace!)}.md{Markdown.Anchor(type.Name)})")
                                ),
                            ]
                    ),
                ]
            ); // Ours have a namespace.
        }

        page.Paragraph(Infrastructure);
        page.Table(
            ["namespace", "types to begin with", "infrastructure"],
            [
                .. Namespaces(assembly)
                    .Select(group =>
                        (string[])
                            [
                                $"[{group.Key}]({(isCore ? $"{PartOf(group.Key)}.md" : string.Empty)}{Markdown.Anchor(group.Key)})",
                                NamesOf(group.Where(ForUsers.Contains)),
                                NamesOf(group.Except(ForUsers)),
                            ]
                    ),
            ]
        );
        AddTypes(page, isCore ? [] : Namespaces(assembly));
        return page.ToString();
    }

    /// <summary>The page of a part of the core.</summary>
    public static string WritePart(string part)
    {
        var page = new Markdown(part, "the XML comments in src");
        page.Paragraph($"A part of [FlameEdge.Core](FlameEdge.Core.md). {Infrastructure}");
        AddTypes(page, Namespaces(Core).Where(group => PartOf(group.Key) == part));
        return page.ToString();
    }

    private static HashSet<Type> FindForUsers()
    {
        var all = AllTypes.ToLookup(NameOf, StringComparer.Ordinal);
        var named = NamedTypes.Read().SelectMany(name => all[name]);

        // Guides reach results and extension methods without a type's name.
        var unnamed = TypesOf(Packages["FlameEdge"])
            .Where(static type => type.Namespace == "FlameEdge" || type == typeof(FlameEdgeServices));
        return [.. named, .. unnamed, .. s_tasks.SelectMany(static task => task.Types)];
    }

    private static IEnumerable<Type> TypesOf(Assembly assembly) =>
        Namespaces(assembly).SelectMany(static group => group.OrderBy(static type => type.Name, StringComparer.Ordinal));

    private static string NameOf(Type type) => type.Name.Split('`')[0];

    private static string NamesOf(IEnumerable<Type> types) =>
        string.Join(", ", types.Select(NameOf).Distinct().Order(StringComparer.Ordinal));

    private static string FirstSentence(string text) =>
        text.IndexOf(". ", StringComparison.Ordinal) is > 0 and var at ? text[..(at + 1)] : text;

    private static IReadOnlyList<IGrouping<string, Type>> Namespaces(Assembly assembly) =>
        [
            .. (assembly == Core ? CoreAssemblies.Load() : [assembly])
                .SelectMany(static one => one.GetExportedTypes())
                .Where(static type => !type.IsNested)
                .GroupBy(static type => type.Namespace!, StringComparer.Ordinal) // Ours have one.
                .OrderBy(static group => Array.IndexOf(s_first, group.Key) is >= 0 and var at ? at : s_first.Length)
                .ThenBy(static group => group.Key, StringComparer.Ordinal),
        ];

    // FlameEdge.Topology of FlameEdge.Topology.Reading.
    private static string PartOf(string name) => string.Join('.', name.Split('.').Take(2));

    private static void AddTypes(Markdown page, IEnumerable<IGrouping<string, Type>> namespaces)
    {
        foreach (var group in namespaces)
        {
            page.Heading(2, group.Key);
            foreach (var type in group.OrderByDescending(ForUsers.Contains).ThenBy(static type => type.Name, StringComparer.Ordinal))
            {
                page.Heading(3, NameOf(type));
                page.Paragraph(ForUsers.Contains(type) ? ApiType.Summary(type) : $"*Infrastructure.* {ApiType.Summary(type)}".TrimEnd());
                page.Code("csharp", ApiType.Write(type));
            }
        }
    }

    private static string Description(Assembly assembly) =>
        assembly.GetCustomAttribute<AssemblyDescriptionAttribute>()?.Description ?? string.Empty;
}
