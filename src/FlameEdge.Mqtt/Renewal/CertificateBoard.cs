using System.Collections.Concurrent;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Renewal;

/// <summary>The notes of a fleet's members about their certificates, for controllers and operators. Thread-safe.</summary>
internal sealed class CertificateBoard(MqttSession session)
{
    // Ten times the largest fleet that was measured.
    private const int MaxMembers = 10_000;

    // Retained messages arrive together after a subscription. A pause of this length marks their end.
    private static readonly TimeSpan s_quiet = TimeSpan.FromSeconds(1);

    private readonly CertificateTopics _topics = new(session.Options.Prefix);
    private readonly ConcurrentDictionary<string, MemberCertificate> _members = new(StringComparer.Ordinal);

    /// <summary>The members that have reported, ordered by the expiry of their certificates.</summary>
    public IReadOnlyList<MemberCertificate> Members =>
        [.. _members.Values.OrderBy(member => member.Life.Until).ThenBy(member => member.Name, StringComparer.Ordinal)];

    /// <summary>Follows the notes until it is cancelled.</summary>
    /// <param name="onRequest">Called with each note that requests a certificate; null to only read.</param>
    /// <exception cref="ChannelException">The broker refuses the subscription.</exception>
    public async Task WatchAsync(Func<MemberCertificate, CancellationToken, Task>? onRequest, CancellationToken cancellationToken)
    {
        await foreach (var message in session.Own.WatchAsync([_topics.All], cancellationToken))
        {
            if (Take(message) is { IsAsking: true } member && onRequest is not null)
            {
                await onRequest(member, cancellationToken);
            }
        }
    }

    /// <summary>Reads the retained notes.</summary>
    /// <param name="names">Members to ask for by name if the broker sends nothing retained for a wildcard.</param>
    /// <param name="limit">The timeout for reading by wildcard, and again for reading by name.</param>
    /// <exception cref="ChannelException">The broker refuses the subscription.</exception>
    public async Task ReadAsync(IReadOnlyCollection<string> names, TimeSpan limit, CancellationToken cancellationToken)
    {
        await ReadNotesAsync([], limit, cancellationToken);
        if (_members.IsEmpty && names.Count > 0)
        {
            await ReadNotesAsync(names, limit, cancellationToken);
        }
    }

    /// <summary>Leaves a retired member out, until its next note.</summary>
    public void Forget(string member) => _members.TryRemove(member, out _);

    /// <summary>Sends an answer. It is retained, so that an offline member receives it later.</summary>
    /// <exception cref="ChannelException">The broker refuses it.</exception>
    public Task SendAsync(string member, CertificateAnswer answer, CancellationToken cancellationToken) =>
        session.PublishAsync(
            _topics.Of(session.Agent.Value, member),
            JsonSerializer.SerializeToUtf8Bytes(answer, RenewalJson.Default.CertificateAnswer),
            retain: true,
            cancellationToken
        );

    private async Task ReadNotesAsync(IEnumerable<string> names, TimeSpan limit, CancellationToken cancellationToken)
    {
        string[] filters = [_topics.All];
        var arrived = new Wakeup();
        await Deadline.TryAsync(limit, session.Time, token => TaskGroup.RunAsync(token, TakeAsync, UntilQuietAsync), cancellationToken);

        async Task TakeAsync(CancellationToken token)
        {
            await foreach (var message in session.Own.WatchAsync(filters, token))
            {
                Take(message);
                arrived.Send();
            }
        }

        async Task UntilQuietAsync(CancellationToken token)
        {
            // Start the wait for a pause only after the broker has confirmed the subscription, because the network may be slow.
            await session.Bulk.RenewAsync(filters, token);
            await session.Bulk.Reads.ReadAsync(names.Select(name => _topics.NoteOf(name)), token);
            while (await arrived.WaitAsync(s_quiet, session.Time, token))
            {
                // More notes may follow.
            }
        }
    }

    private MemberCertificate? Take(TopicMessage message)
    {
        if (_topics.MemberOfNote(message.Topic) is not { } name)
        {
            return null;
        }

        if (message.Payload.IsEmpty)
        {
            _members.TryRemove(name, out _);
            return null;
        }

        if (RenewalJson.Read(message.Payload.Span, RenewalJson.Default.CertificateNote) is not { } note || note.From >= note.Until)
        {
            return null;
        }

        if (!_members.ContainsKey(name) && _members.Count >= MaxMembers)
        {
            FlameEdgeMeter.Drop("too large");
            return null;
        }

        return _members[name] = new(name, new(note.From, note.Until))
        {
            Request = note.Request is null ? default : message.Payload,
            Problem = note.Problem is null ? null : RenewalJson.Plain(note.Problem),
        };
    }
}
