namespace FlameEdge.Topology;

/// <summary>An object to which you can add custom kinds, such as the catalog of roles.</summary>
public interface IKindOwner
{
    /// <summary>The catalog of custom kinds.</summary>
    KindCatalog Kinds { get; }
}

/// <summary>
/// The custom selectors, robust rules, optimizers, dataset formats and engines of a program, by their names in job files.
/// </summary>
/// <remarks>Prefer the typed methods, such as <c>AddRobustRule</c>. They use the right factory type for each family.</remarks>
public sealed class KindCatalog : IKindOwner
{
    private readonly Dictionary<(string Family, string Kind), (Delegate Create, Action<KindSettings>? Try)> _kinds;

    /// <summary>Creates an empty catalog.</summary>
    public KindCatalog()
        : this([]) { }

    private KindCatalog(Dictionary<(string Family, string Kind), (Delegate Create, Action<KindSettings>? Try)> kinds) => _kinds = kinds;

    /// <inheritdoc/>
    KindCatalog IKindOwner.Kinds => this;

    // Decides, by family and name, whether an unknown name may be a kind of another program.
    private Func<string, string, bool>? IsOfOthers { get; init; }

    /// <summary>The family and name of every kind except the engines, such as <c>selector/my-selector</c>.</summary>
    public IReadOnlyList<string> All =>
        [
            .. _kinds
                .Keys.Where(static key => key.Family != BuiltInKinds.Runtime)
                .Select(static key => $"{key.Family}/{key.Kind}")
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Adds a kind.</summary>
    /// <param name="family">
    /// The family: <c>selector</c>, <c>robust</c>, <c>optimizer</c>, <c>format</c>, <c>codec</c>, <c>trainer</c> or <c>runtime</c>.
    /// </param>
    /// <param name="kind">The kind's name in job files: 1 to 36 characters of a-z, 0-9 and dashes.</param>
    /// <param name="create">The factory that creates the kind.</param>
    /// <param name="tryOnce">
    /// Creates the kind once while a job is read, so that faults in its settings are reported with their line. Null to skip this check.
    /// </param>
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

    /// <summary>The factory of a kind; null if there is no kind of this name.</summary>
    public TFactory? Find<TFactory>(string family, string kind)
        where TFactory : Delegate => _kinds.GetValueOrDefault((family, kind)).Create as TFactory;

    /// <summary>
    /// Returns a view of this catalog for a job whose workers also run in other programs. It accepts unknown names as kinds of those
    /// programs.
    /// </summary>
    internal KindCatalog AmongOthers() => new(_kinds) { IsOfOthers = static (_, _) => true };

    /// <summary>
    /// Returns a view of this catalog for a file written by hand. It accepts an unknown name, unless the name looks like a typo of a
    /// built-in one.
    /// </summary>
    internal KindCatalog AmongOthersExceptTypingErrors() =>
        new(_kinds)
        {
            IsOfOthers = static (family, kind) =>
                (family == BuiltInKinds.Loss ? OwnLosses.LookalikeOf(kind) : NearestName.Of(kind, BuiltInKinds.Of(family))) is null,
        };

    /// <summary>The kinds of a family.</summary>
    internal IEnumerable<string> Names(string family) => _kinds.Keys.Where(key => key.Family == family).Select(static key => key.Kind);

    /// <summary>Resolves a kind that a job names; null if the name is unknown and cannot belong to another program.</summary>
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

/// <summary>A custom kind that a job names, with its settings.</summary>
/// <param name="Family">Its family, such as <c>selector</c>.</param>
/// <param name="Name">Its name in the job.</param>
/// <param name="Settings">Its settings in the job file.</param>
/// <param name="Create">Its factory; null if this program does not have the kind.</param>
internal sealed record OwnKind(string Family, string Name, KindSettings Settings, Delegate? Create)
{
    /// <summary>The family and name for messages: <c>robust rule 'my-rule'</c>.</summary>
    public string Title => $"{Noun} '{Name}'";

    /// <summary>The family and name, as agents list them.</summary>
    public string Id => $"{Family}/{Name}";

    /// <summary>A user's loop. It has no factory here, because only the workers that train look it up, when they start.</summary>
    public static OwnKind OfTrainer(string name) =>
        new(BuiltInKinds.Trainer, name, new("model", new SpecMapping(default, []), new()), null);

    /// <summary>A user's loss. It has no factory here, because an engine holds it.</summary>
    public static OwnKind OfLoss(string name) => new(BuiltInKinds.Loss, name, new("training", new SpecMapping(default, []), new()), null);

    /// <summary>Returns the kind's factory.</summary>
    /// <exception cref="Diagnostics.TopologyException">This program does not include the kind.</exception>
    public TFactory Factory<TFactory>()
        where TFactory : Delegate =>
        Create as TFactory
        ?? throw new Diagnostics.TopologyException($"this program does not include the {Title}; run the worker with one that does");

    /// <summary>Wraps an exception from the kind's code. The message names the kind and the program to correct.</summary>
    public Diagnostics.UserCodeException Failed(Exception error) =>
        new(
            Noun,
            Name,
            $"the {Title} failed with {error.GetType().Name}: {error.Message.TrimEnd('.')}. Correct the program that adds it",
            error
        );

    /// <summary>Creates the error for an unusable result from the kind's code.</summary>
    public Diagnostics.UserCodeException Failed(string what) => new(Noun, Name, $"the {Title} {what}; correct the program that adds it");

    /// <summary>Name and settings, in the order of the file.</summary>
    public override string ToString() => $"{Name} {Settings}";

    private string Noun =>
        Family == BuiltInKinds.Robust ? "robust rule"
        : Family == BuiltInKinds.Format ? "dataset format"
        : Family;
}
