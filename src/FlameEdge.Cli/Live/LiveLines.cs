using System.CommandLine;
using FlameEdge.Cli.Output;
using FlameEdge.Client.Devices;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Live;

/// <summary>Writes device states for files, pipes and programs. It writes all devices first, and then every change.</summary>
/// <param name="isJson">True for one JSON object on each line, instead of text.</param>
internal sealed class LiveLines(InvocationConfiguration streams, bool isJson, TimeProvider time)
{
    private readonly DeviceText _text = new(time);
    private readonly Dictionary<DeviceId, string> _last = [];
    private readonly Dictionary<DeviceId, string> _refused = [];
    private readonly TextWriter _output = PipedOutput.Of(streams.Output);

    /// <summary>Writes changes until cancelled, or only the current states for a list.</summary>
    public async Task WriteAsync(LiveFeed feed, bool isList, CancellationToken cancellationToken)
    {
        try
        {
            await foreach (var devices in feed.WatchAsync(cancellationToken))
            {
                if (isList && !isJson)
                {
                    Terminal.Show(streams.Output, new DeviceTable(_text).Of([.. DeviceList.Sorted(devices)]));
                }
                else
                {
                    Write(DeviceList.Sorted(devices));
                }

                if (isList)
                {
                    await NoteAsync(devices.Count, feed);
                    return;
                }
            }
        }
        catch (OperationCanceledException) when (!isList && cancellationToken.IsCancellationRequested)
        {
            // The user has ended the command.
        }
    }

    private async Task NoteAsync(int count, LiveFeed feed)
    {
        if (feed.Finder is { IsNeeded: true } finder && (count == 0 || !finder.HasAllAgents))
        {
            await streams.Error.WriteLineAsync(
                "this broker sends no retained messages for wildcards, so devices may be missing; "
                    + "name an agent with --agent, or leave out --list and wait a minute"
            );
        }
        else if (count == 0 && !isJson)
        {
            await streams.Error.WriteLineAsync("no device is watched; agents watch their sensors once their configuration has 'monitors'");
        }
    }

    // In text format, a device's line is written only when it changes.
    private void Write(IEnumerable<DeviceReading> devices)
    {
        foreach (var device in devices)
        {
            if (isJson)
            {
                _output.WriteLine(DeviceJson.Line(device));
                continue;
            }

            if (_text.Line(device) is var line && _last.GetValueOrDefault(device.Id) != line)
            {
                _output.WriteLine(line);
                _last[device.Id] = line;
            }

            if (device.Refusal?.Value is { } refusal && _refused.GetValueOrDefault(device.Id) != refusal.Id)
            {
                _output.WriteLine($"{device.Id.Agent} {device.Id.Dataset} {PlainText.Of(device.Name)}: {_text.Refusal(refusal)}");
                _refused[device.Id] = refusal.Id;
            }
        }

        _output.Flush();
    }
}
