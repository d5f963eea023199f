using FlameEdge.Parameters;

namespace FlameEdge.Federated.Aggregation.Personal;

/// <summary>
/// Keeps named tensors of the model on the client as personal layers, and shares the rest. The change that is sent is zero for these
/// layers.
/// </summary>
/// <remarks>Not thread-safe; use one per client. On the server, the personal layers keep their initial values.</remarks>
/// <seealso href="https://arxiv.org/abs/1912.00818">Arivazhagan et al. 2019, FedPer, algorithms 1 and 2</seealso>
internal sealed class LocalHeads
{
    private readonly ParameterLayout _layout;
    private readonly List<ParameterEntry> _personal;
    private readonly float[] _values;

    /// <param name="layout">The model's layout.</param>
    /// <param name="names">
    /// The personal tensors. Each entry is a tensor's name, or a prefix that ends before a dot (<c>head</c> for <c>head.weight</c>).
    /// </param>
    /// <param name="start">The initial model, from which the personal layers are copied.</param>
    /// <exception cref="ArgumentException">A name matches no tensor, or nothing is left to share.</exception>
    public LocalHeads(ParameterLayout layout, IReadOnlyCollection<string> names, ReadOnlySpan<float> start)
    {
        layout.RequireLength(start);
        if (names.FirstOrDefault(name => !layout.Entries.Any(entry => Means(name, entry))) is { } unknown)
        {
            throw new ArgumentException(
                $"the model has no tensor '{unknown}'; it has {string.Join(", ", layout.Entries.Select(entry => entry.Name))}",
                nameof(names)
            );
        }

        _layout = layout;
        _personal = [.. layout.Entries.Where(entry => names.Any(name => Means(name, entry)))];
        if (_personal.Count == layout.Entries.Count)
        {
            throw new ArgumentException("all tensors are personal; nothing would be learned together", nameof(names));
        }

        _values = start.ToArray();
        State = [new StateVector("personal", _values)];
    }

    /// <summary>The vector that a checkpoint stores. It has the model's length, but only its personal layers are used.</summary>
    public IReadOnlyList<StateVector> State { get; }

    /// <summary>Copies the client's personal layers into a received model, for training and for local predictions.</summary>
    public void Personalize(Span<float> model)
    {
        _layout.RequireLength(model);
        foreach (var entry in _personal)
        {
            _values.AsSpan(entry.Offset, entry.Length).CopyTo(model[entry.Offset..]);
        }
    }

    /// <summary>Keeps the personal layers of the trained model and clears them from the change that is sent.</summary>
    public void Complete(ReadOnlySpan<float> trained, Span<float> change)
    {
        _layout.RequireLength(trained);
        _layout.RequireLength(change);
        foreach (var entry in _personal)
        {
            trained.Slice(entry.Offset, entry.Length).CopyTo(_values.AsSpan(entry.Offset));
            change.Slice(entry.Offset, entry.Length).Clear();
        }
    }

    private static bool Means(string name, ParameterEntry entry) =>
        entry.Name == name
        || (entry.Name.Length > name.Length && entry.Name[name.Length] == '.' && entry.Name.StartsWith(name, StringComparison.Ordinal));
}
