using System.Text.Json.Serialization;

namespace FlameEdge.Live.Fields;

/// <summary>A request of the page to <c>watch</c>. Without a field it only asks for the list.</summary>
/// <param name="IsWatched">True to add the field, false to leave it out.</param>
internal sealed record FieldRequest(string? Dataset = null, string? Field = null, bool IsWatched = false, Guid Id = default)
{
    /// <summary>The field's new name and unit, in place of adding it or leaving it out. An empty text removes one; null keeps it.</summary>
    public LiveField? Shown { get; init; }
}

/// <summary>What a gateway watches, and what it leaves out.</summary>
/// <param name="LeftOut">The topics, devices and fields that none of the datasets could read.</param>
internal sealed record FieldList(
    string Agent,
    IReadOnlyList<DatasetFields> Datasets,
    IReadOnlyList<FieldRow> LeftOut,
    IReadOnlyList<string> Notes
);

/// <summary>The fields that a dataset reads or could read.</summary>
internal sealed record DatasetFields(string Name, IReadOnlyList<string> Topics, IReadOnlyList<FieldRow> Fields);

/// <param name="Why">Why it is left out; null if it is watched.</param>
/// <param name="Shown">Its name and unit in the monitor's <c>shown</c>; null for none.</param>
internal sealed record FieldRow(string Name, string? Why, LiveField? Shown = null);

/// <summary>The list after a request, or the reason why the request has failed.</summary>
internal sealed record FieldReply(Guid Id, FieldList? List, string? Problem);

[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(FieldRequest))]
[JsonSerializable(typeof(FieldReply))]
internal sealed partial class FieldJson : JsonSerializerContext;
