using System.Threading.Channels;
using FlameEdge.Client.Devices;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Live;

/// <summary>Keeps a screen up to date, and handles key presses.</summary>
/// <param name="feed">Supplies the device states.</param>
/// <param name="sender">Sends the user's requests.</param>
/// <param name="isConnected">Returns true while the broker is reachable.</param>
internal sealed class ScreenLoop(LiveFeed feed, RequestSender sender, Func<bool> isConnected, TimeProvider time)
{
    private const int Capacity = 256;

    // The screen is redrawn regularly, because the terminal may be resized and the connection may break.
    private static readonly TimeSpan s_refreshInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_noticeDuration = TimeSpan.FromSeconds(10);
    private readonly Channel<ScreenEvent> _events = Channel.CreateBounded<ScreenEvent>(Capacity);
    private long _noticeAt;

    /// <summary>Runs until the user quits or the token is cancelled.</summary>
    /// <param name="keys">Keys as they are pressed.</param>
    /// <param name="show">Called when the picture has changed.</param>
    public async Task RunAsync(LiveScreen screen, ChannelReader<ConsoleKeyInfo> keys, Action show, CancellationToken cancellationToken)
    {
        await using var pumps = new TaskGroup(error => _events.Writer.TryComplete(error), cancellationToken);
        pumps.Add(token => PumpAsync(feed.WatchAsync(token), static changed => new() { Changed = changed }, token));
        pumps.Add(token => PumpAsync(keys.ReadAllAsync(token), static key => new() { Key = key }, token));
        pumps.Add(token => PumpAsync(sender.SentAsync(token), static line => new() { Notice = line }, token));
        pumps.Add(PumpRefusalsAsync);
        pumps.Add(TickAsync);
        try
        {
            while (!screen.IsOver && await _events.Reader.WaitToReadAsync(cancellationToken))
            {
                while (!screen.IsOver && _events.Reader.TryRead(out var next))
                {
                    Take(screen, next);
                }

                show();
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The user has ended the command.
        }
    }

    private void Take(LiveScreen screen, ScreenEvent next)
    {
        screen.IsConnected = isConnected();
        if (next.Notice is { } notice)
        {
            screen.Notice = notice;
            _noticeAt = time.GetTimestamp();
        }
        else if (time.GetElapsedTime(_noticeAt) > s_noticeDuration)
        {
            screen.Notice = string.Empty;
        }

        if (next.Changed is { } changed)
        {
            screen.Devices.Update(changed);
        }

        if (next.Key is { } key && screen.Press(key) is { } request)
        {
            sender.Send(request);
        }
    }

    private async Task TickAsync(CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(s_refreshInterval, time);
        while (await timer.WaitForNextTickAsync(cancellationToken))
        {
            _events.Writer.TryWrite(new());
        }
    }

    private async Task PumpRefusalsAsync(CancellationToken cancellationToken)
    {
        try
        {
            await PumpAsync(sender.RefusedAsync(cancellationToken), static line => new() { Notice = line }, cancellationToken);
        }
        catch (ChannelException)
        {
            // A user who may not read the agents' events still sees the devices.
        }
    }

    private async Task PumpAsync<T>(IAsyncEnumerable<T> source, Func<T, ScreenEvent> make, CancellationToken cancellationToken)
    {
        await foreach (var item in source)
        {
            await _events.Writer.WriteAsync(make(item), cancellationToken);
        }
    }
}
