using System.Text.Json;
using FlameEdge.Collaborative.Directory;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Stores a directory's trust counts. Records are not stored, because sites send them again when the directory returns.</summary>
internal sealed class TrustStore(IStateStore state, WorkerId owner)
{
    private const string Collection = "trust";

    public async Task LoadAsync(HelperDirectory directory, CancellationToken cancellationToken)
    {
        if (
            await state.ReadAsync(Collection, owner.Value, cancellationToken) is { } json
            && JsonSerializer.Deserialize(json, TrustJson.Default.DictionaryStringDoubleArray) is { } counts
        )
        {
            directory.TrustCounts = counts;
        }
    }

    public async Task SaveAsync(HelperDirectory directory, CancellationToken cancellationToken) =>
        await state.CommitAsync(
            [
                new StateChange(
                    Collection,
                    owner.Value,
                    JsonSerializer.SerializeToUtf8Bytes(directory.TrustCounts, TrustJson.Default.DictionaryStringDoubleArray)
                ),
            ],
            cancellationToken
        );
}

[System.Text.Json.Serialization.JsonSerializable(typeof(Dictionary<string, double[]>))]
internal sealed partial class TrustJson : System.Text.Json.Serialization.JsonSerializerContext;
