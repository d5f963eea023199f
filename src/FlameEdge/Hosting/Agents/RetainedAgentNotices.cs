using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Waiting;

namespace FlameEdge.Hosting.Agents;

/// <summary>Keeps an agent's retained birth and state up to date. Changes in quick succession are published as one.</summary>
internal sealed class RetainedAgentNotices(FleetAgentSetup setup, Func<AgentBirth> birth, Func<AgentState> state)
{
    private static readonly TimeSpan s_settling = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_postBound = TimeSpan.FromSeconds(5);
    private readonly Signal _pulse = new();
    private readonly Dictionary<BulletinKind, byte[]> _posted = [];
    private volatile bool _mustRepeatBirth;

    /// <summary>Something has changed.</summary>
    public void Changed() => _pulse.Send();

    /// <summary>Publishes the unchanged birth again, because another client has overwritten it.</summary>
    public void RepeatBirth()
    {
        _mustRepeatBirth = true;
        _pulse.Send();
    }

    /// <summary>Posts until cancelled.</summary>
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

    /// <summary>Posts what has changed since it was last posted.</summary>
    public async Task PostAsync(CancellationToken cancellationToken)
    {
        if (_mustRepeatBirth)
        {
            _mustRepeatBirth = false;
            _posted.Remove(BulletinKind.Birth);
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

        // The transport keeps it from here on and repeats it after a reconnect, whether this call comes back or not.
        _posted[kind] = json;
        await setup.TryPostAsync(BulletinTopic.OfFleet(new(setup.Facts.Birth.Agent), kind), json, s_postBound, cancellationToken);
    }
}
