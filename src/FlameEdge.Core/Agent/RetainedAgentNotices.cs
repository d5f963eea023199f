using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Waiting;

namespace FlameEdge.Agent;

/// <summary>Keeps an agent's retained birth and state up to date. Changes in quick succession are published as one.</summary>
internal sealed class RetainedAgentNotices(FleetAgentSetup setup, Func<AgentBirth> birth, Func<AgentState> state)
{
    private static readonly TimeSpan s_settling = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_postBound = TimeSpan.FromSeconds(5);
    private readonly Signal _pulse = new();
    private readonly Dictionary<BulletinKind, byte[]> _posted = [];
    private volatile bool _mustRepeat;

    /// <summary>Signals that the birth or the state may have changed.</summary>
    public void Changed() => _pulse.Send();

    /// <summary>Publishes the unchanged birth and state again, because the broker or the controller has other ones.</summary>
    public void Repeat()
    {
        _mustRepeat = true;
        _pulse.Send();
    }

    /// <summary>Publishes changes until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var next = _pulse.Next;
            await PostAsync(cancellationToken);
            await next.WaitAsync(cancellationToken);
            await Task.Delay(s_settling, setup.Time, cancellationToken);
        }
    }

    /// <summary>Publishes the birth and the state, each only if it has changed.</summary>
    public async Task PostAsync(CancellationToken cancellationToken)
    {
        if (_mustRepeat)
        {
            _mustRepeat = false;
            _posted.Clear();
        }

        await PostAsync(BulletinKind.Birth, NoticeSize.Fit(birth()), cancellationToken);
        await PostAsync(BulletinKind.State, NoticeSize.Fit(state()), cancellationToken);
    }

    private async Task PostAsync(BulletinKind kind, byte[] json, CancellationToken cancellationToken)
    {
        if (_posted.TryGetValue(kind, out var last) && last.AsSpan().SequenceEqual(json))
        {
            return;
        }

        // From here on, the transport keeps the message and repeats it after a reconnect, even if this call does not complete.
        _posted[kind] = json;
        await setup.TryPostAsync(BulletinTopic.OfFleet(new(setup.Facts.Birth.Agent), kind), json, s_postBound, cancellationToken);
    }
}
