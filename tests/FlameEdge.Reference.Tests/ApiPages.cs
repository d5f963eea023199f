using System.Reflection;
using FlameEdge.Agent;
using FlameEdge.Agent.Reading;
using FlameEdge.Cli;
using FlameEdge.Collaborative.Streams;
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
using FlameEdge.Torch;
using Microsoft.Extensions.DependencyInjection;

namespace FlameEdge.Reference.Tests;

/// <summary>
/// The folder api: a page for each package, and for each part of the core, with its public types as C# and their summaries.
/// </summary>
internal static class ApiPages
{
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

    private static readonly (string Task, Type[] Types)[] s_firstTasks =
    [
        ("learn from files or rows", [typeof(FlameEdgeJob), typeof(FlameEdgeResult)]),
        ("predict with a model", [typeof(FlameEdgeModel), typeof(Prediction)]),
        ("run an agent in your service", [typeof(FlameEdgeServices), typeof(FlameEdgeBuilder)]),
        ("predict with a job's current version", [typeof(CurrentModel)]),
        ("submit jobs and watch alarms", [typeof(FlameEdgeClient)]),
    ];

    private static readonly (string Task, Type[] Types)[] s_laterTasks =
    [
        ("read a job's results", [typeof(JobResult), typeof(RoundResult), typeof(WorkerVerdict)]),
        (
            "write a role of your own",
            [typeof(RoleCatalog), typeof(IRole), typeof(RoleContext), typeof(Step), typeof(Chain), typeof(SynchronousTrainer)]
        ),
        ("send records between your roles", [typeof(MessageChannel)]),
        ("bring rows of your own", [typeof(Dataset), typeof(IBatchSource)]),
        ("train with a loop of your own", [typeof(OwnTrainer), typeof(TrainerSite), typeof(TrainerRound), typeof(IWeights)]),
        ("train with an engine of your own", [typeof(IEngine), typeof(ITrainer)]),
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

    /// <summary>The types that guides, samples and templates use.</summary>
    public static HashSet<Type> ForUsers { get; } = FindForUsers();

    private static Assembly Core => typeof(JobRunner).Assembly;

    /// <summary>The start page.</summary>
    public static string WriteIndex()
    {
        var page = new Markdown("Types and members for C#", "the XML comments in src");
        page.Paragraph("[csharp.md](../../csharp.md) shows how to use FlameEdge in a program.");
        page.Heading(2, "For a first program");
        page.Paragraph("These types are in the package `FlameEdge`.");
        AddTasks(page, s_firstTasks);
        page.Heading(2, "For your own roles, rows and engines");
        AddTasks(page, s_laterTasks);
        page.Heading(2, "All types");
        page.Paragraph(
            "These pages list the public types of each package. The package `FlameEdge` also brings `FlameEdge.Core`, `FlameEdge.Mqtt`, "
                + "`FlameEdge.Onnx` and `FlameEdge.LiteDb`. [One list](../../api/FlameEdge.txt) has all their members."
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
        page.Table(
            ["namespace", "types"],
            [
                .. Namespaces(assembly)
                    .Select(group => (string[])[$"[{group.Key}]({PageOf(group.First())}{Markdown.Anchor(group.Key)})", NamesOf(group)]),
            ]
        );
        AddTypes(page, assembly == Core ? [] : Namespaces(assembly));
        return page.ToString();
    }

    /// <summary>The page of a part of the core.</summary>
    public static string WritePart(string part)
    {
        var page = new Markdown(part, "the XML comments in src");
        page.Paragraph("A part of [FlameEdge.Core](FlameEdge.Core.md).");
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
        return [.. named, .. unnamed, .. s_laterTasks.SelectMany(static task => task.Types)];
    }

    private static IEnumerable<Type> TypesOf(Assembly assembly) =>
        Namespaces(assembly).SelectMany(static group => group.OrderBy(static type => type.Name, StringComparer.Ordinal));

    private static string NameOf(Type type) => type.Name.Split('`')[0];

    private static string NamesOf(IEnumerable<Type> types) =>
        string.Join(", ", types.Select(NameOf).Distinct().Order(StringComparer.Ordinal));

    // A type of ours has a namespace.
    private static string PageOf(Type type) =>
        $"{Packages.FirstOrDefault(package => package.Value == type.Assembly && package.Value != Core).Key ?? PartOf(type.Namespace!)}.md";

    private static void AddTasks(Markdown page, (string Task, Type[] Types)[] tasks) =>
        page.Table(["to", "use"], [.. tasks.Select(static task => (string[])[task.Task, string.Join(", ", task.Types.Select(LinkTo))])]);

    private static string LinkTo(Type type) => $"[{NameOf(type)}]({PageOf(type)}{Markdown.Anchor(NameOf(type))})";

    private static IReadOnlyList<IGrouping<string, Type>> Namespaces(Assembly assembly) =>
        [
            .. (assembly == Core ? CoreAssemblies.Load() : [assembly])
                .SelectMany(static one => one.GetExportedTypes())
                .Where(static type => !type.IsNested)
                .GroupBy(static type => type.Namespace!, StringComparer.Ordinal) // Ours have one.
                .OrderBy(static group => Array.IndexOf(s_first, group.Key) is >= 0 and var at ? at : s_first.Length)
                .ThenBy(static group => group.Key, StringComparer.Ordinal),
        ];

    // FlameEdge.Models of FlameEdge.Models.Description.
    private static string PartOf(string name) => string.Join('.', name.Split('.').Take(2));

    private static void AddTypes(Markdown page, IEnumerable<IGrouping<string, Type>> namespaces)
    {
        foreach (var group in namespaces)
        {
            page.Heading(2, group.Key);
            foreach (var type in group.OrderByDescending(ForUsers.Contains).ThenBy(static type => type.Name, StringComparer.Ordinal))
            {
                page.Heading(3, NameOf(type));
                page.Paragraph(ApiType.Summary(type));
                page.Code("csharp", ApiType.Write(type));
            }
        }
    }

    private static string Description(Assembly assembly) =>
        assembly.GetCustomAttribute<AssemblyDescriptionAttribute>()?.Description ?? string.Empty;
}
