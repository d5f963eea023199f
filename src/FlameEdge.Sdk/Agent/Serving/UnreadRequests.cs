using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.State;

namespace FlameEdge.Agent.Serving;

/// <summary>Carries answers and commands that arrive while the agent stops over to its next start.</summary>
/// <remarks>The broker does not send them again, because the agent has acknowledged them. Dispose this after the session.</remarks>
/// <param name="state">Where they are kept.</param>
/// <param name="tell">Takes a line if they cannot be kept.</param>
internal sealed class UnreadRequests(IStateStore state, Action<string> tell) : IAsyncDisposable
{
    private const string Collection = "live_requests";
    private const string Key = "unread";
    private MqttSession? _session;

    /// <summary>Gives the session what the last run has left. Call it before monitors listen.</summary>
    public async Task RestoreAsync(MqttSession session, CancellationToken cancellationToken)
    {
        _session = session;
        try
        {
            if (await state.ReadAsync(Collection, Key, cancellationToken) is { } json)
            {
                // Deleted first, so that no command is done twice.
                await state.CommitAsync([new(Collection, Key, null)], cancellationToken);
                var stored = JsonSerializer.Deserialize(json, UnreadRequestJson.Default.UnreadRequestArray) ?? [];
                session.LiveBoard.PutBack(stored.Select(request =>
                    new LiveMessage(new(session.Agent, request.Dataset, request.Device, request.Kind), request.Payload)));
            }
        }
        catch (Exception exception) when (exception is StateException or JsonException)
        {
            tell($"the answers and commands that came while the agent stopped cannot be used: {exception.Message}");
        }
    }

    /// <summary>Stores what no monitor has read.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_session?.LiveBoard.TakeUnread() is not { Count: > 0 } unread)
        {
            return;
        }

        UnreadRequest[] stored =
        [
            .. unread.Select(static one => new UnreadRequest(one.Topic.Dataset, one.Topic.Device, one.Topic.Kind, one.Payload.ToArray())),
        ];
        try
        {
            var json = JsonSerializer.SerializeToUtf8Bytes(stored, UnreadRequestJson.Default.UnreadRequestArray);
            await state.CommitAsync([new(Collection, Key, json)], CancellationToken.None);
        }
        catch (StateException exception)
        {
            tell($"{unread.Count} answers and commands that came while the agent stopped are lost; send them again: {exception.Message}");
        }
    }
}

/// <summary>An answer or a command on disk.</summary>
internal sealed record UnreadRequest(string Dataset, string Device, LiveKind Kind, byte[] Payload);

/// <summary>JSON of stored requests, generated ahead of time.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(UnreadRequest[]))]
internal sealed partial class UnreadRequestJson : JsonSerializerContext;
