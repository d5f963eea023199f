using FlameEdge.Topology.Reading;

namespace FlameEdge.Topology;

/// <summary>Something to which kinds of your own can be added, such as the catalog of roles.</summary>
public interface IKindOwner
{
    /// <summary>The kinds.</summary>
    KindCatalog Kinds { get; }
}

/// <summary>The selectors, robust rules, optimizers, dataset formats and engines that a program brings itself, by the names that job files have for them.</summary>
/// <remarks>Use the typed methods, such as <c>AddRobustRule</c>: they know what a kind is made by.</remarks>
public sealed class KindCatalog : IKindOwner
{
    private readonly Dictionary<(string Family, string Kind), (Delegate Create, Action<KindSettings>? Try)> _kinds;

    /// <summary>An empty catalog.</summary>
    public KindCatalog()
        : this([]) { }

    private KindCatalog(Dictionary<(string Family, string Kind), (Delegate Create, Action<KindSettings>? Try)> kinds) => _kinds = kinds;

    /// <summary>What agents list as supported that read jobs with kinds of other programs.</summary>
    internal const string Support = "kinds";

    /// <inheritdoc/>
    KindCatalog IKindOwner.Kinds => this;

    // Which of the words that nobody here knows may be another program's kind: family, word.
    private Func<string, string, bool>? IsOfOthers { get; init; }

    /// <summary>Family and name of each but the engines, such as <c>selector/my-selector</c>.</summary>
    public IReadOnlyList<string> All =>
        [
            .. _kinds
                .Keys.Where(static key => key.Family != BuiltInKinds.Runtime)
                .Select(static key => $"{key.Family}/{key.Kind}")
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Adds a kind.</summary>
    /// <param name="family">What it is: <c>selector</c>, <c>robust</c>, <c>optimizer</c>, <c>format</c>, <c>codec</c> or <c>runtime</c>.</param>
    /// <param name="kind">Its name in job files: 1 to 36 of a-z, 0-9 and dashes.</param>
    /// <param name="create">Makes it.</param>
    /// <param name="tryOnce">Makes it while a job is read, so that faults in its settings name their line; null for nothing to try.</param>
    /// <exception cref="ArgumentException">The name is taken, or not valid in a job file.</exception>
    public KindCatalog Add<TFactory>(string family, string kind, TFactory create, Action<KindSettings>? tryOnce = null)
        where TFactory : Delegate
    {
        if (!IsFree(family, kind))
        {
            throw new ArgumentException(
                $"'{kind}' cannot name another {family}: it is taken, or has other characters than a-z, 0-9 and dashes",
                nameof(kind)
            );
        }

        _kinds.Add((family, kind), (create, tryOnce));
        return this;
    }

    /// <summary>True for a name that can be added: it is valid in a job file, and not taken.</summary>
    public bool IsFree(string family, string kind) =>
        SafeName.IsSafe(kind) && !BuiltInKinds.Of(family).Contains(kind) && !_kinds.ContainsKey((family, kind));

    /// <summary>What makes a kind; null where there is none of this name.</summary>
    public TFactory? Find<TFactory>(string family, string kind)
        where TFactory : Delegate => _kinds.GetValueOrDefault((family, kind)).Create as TFactory;

    /// <summary>The same kinds, for a job whose workers also run in other programs: an unknown word is a kind of theirs.</summary>
    internal KindCatalog AmongOthers() => new(_kinds) { IsOfOthers = static (_, _) => true };

    /// <summary>The same for people: a word close to a built-in one is taken for a typing error.</summary>
    internal KindCatalog AmongOthersExceptTypingErrors() =>
        new(_kinds) { IsOfOthers = static (family, kind) => NearestName.Of(kind, BuiltInKinds.Of(family)) is null };

    /// <summary>The kinds of a family.</summary>
    internal IEnumerable<string> Names(string family) => _kinds.Keys.Where(key => key.Family == family).Select(static key => key.Kind);

    /// <summary>The kind as a job names it; null for a word that nobody can mean.</summary>
    internal OwnKind? Read(string family, string kind, KindSettings settings)
    {
        var isKnown = _kinds.TryGetValue((family, kind), out var found);
        if (!isKnown && (!SafeName.IsSafe(kind) || IsOfOthers?.Invoke(family, kind) != true))
        {
            return null;
        }

        if (isKnown)
        {
            settings.Try(found.Try);
        }

        return new(family, kind, settings, found.Create);
    }
}

/// <summary>A kind that a program brings itself, as a job asks for it.</summary>
/// <param name="Family">What it is.</param>
/// <param name="Name">Its name in the job.</param>
/// <param name="Settings">What stands beside the name.</param>
/// <param name="Create">Makes it; null in a program that does not have it.</param>
internal sealed record OwnKind(string Family, string Name, KindSettings Settings, Delegate? Create)
{
    /// <summary>What it is and its name, for messages: <c>robust rule 'my-rule'</c>.</summary>
    public string Title => $"{Noun} '{Name}'";

    /// <summary>Family and name, as agents list it.</summary>
    public string Id => $"{Family}/{Name}";

    /// <summary>What makes it.</summary>
    /// <exception cref="Diagnostics.TopologyException">This program does not have it.</exception>
    public TFactory Factory<TFactory>()
        where TFactory : Delegate =>
        Create as TFactory
        ?? throw new Diagnostics.TopologyException($"this program does not include the {Title}; run the worker with one that does");

    /// <summary>Its program's code has thrown: the error names the kind, and says who can mend it.</summary>
    public Diagnostics.UserCodeException Failed(Exception error) =>
        new(
            Noun,
            Name,
            $"the {Title} failed with {error.GetType().Name}: {error.Message.TrimEnd('.')}. Correct the program that adds it",
            error
        );

    /// <summary>The same where its code has given back something that cannot be used.</summary>
    public Diagnostics.UserCodeException Failed(string what) => new(Noun, Name, $"the {Title} {what}; correct the program that adds it");

    /// <summary>Name and settings, in the order of the file.</summary>
    public override string ToString() => $"{Name} {Settings}";

    private string Noun =>
        Family == BuiltInKinds.Robust ? "robust rule"
        : Family == BuiltInKinds.Format ? "dataset format"
        : Family;
}
