using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Cli.Live;
using FlameEdge.Cli.Watching;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;

namespace FlameEdge.Cli.Service;

/// <summary><c>service status</c>.</summary>
internal sealed class ServiceReport(ServiceMachine machine, TextWriter output, TimeProvider time)
{
    /// <summary>Returns 0 only if the service runs.</summary>
    public async Task<int> WriteAsync(CancellationToken cancellationToken)
    {
        machine.RequireSystemd();
        if (await machine.ShowAsync("ActiveState") is not "active" and var state)
        {
            var more = state == "inactive" ? "'sudo flame-edge service install' starts it." : await machine.LastLineAsync();
            await output.WriteLineAsync($"Service: does not run ({state}). {more}", CancellationToken.None);
            return ExitCode.TimedOut;
        }

        await output.WriteLineAsync(
            $"Service: runs since {await machine.ShowAsync("ActiveEnterTimestamp")}; {await machine.ShowAsync("StatusText")}",
            CancellationToken.None
        );
        if (!machine.IsRoot)
        {
            await output.WriteLineAsync(
                "Write sudo before this command to see the dashboard's address, the broker and the devices.",
                CancellationToken.None
            );
            return ExitCode.Ok;
        }

        var health = WatchHealth.Read(machine.Folder, time);
        var missing = health.Code == ExitCode.BadState ? "its address is not stored" : "does not run";
        await output.WriteLineAsync(
            $"Page: {health.Page ?? $"{missing}; see journalctl -u {ServiceMachine.Unit}"}",
            CancellationToken.None
        );
        try
        {
            await WriteDevicesAsync(new ServiceSettings(machine.Settings).ReadBroker(), cancellationToken);
        }
        catch (ChannelException error)
        {
            await output.WriteLineAsync($"Broker: {error.Message}", CancellationToken.None);
        }

        return ExitCode.Ok;
    }

    private static string NamesOf(List<string> names) =>
        names.Count == 0 ? "none" : $"{names.Count} ({PlainText.Of(ShortList.Of(names, most: 10))})";

    private async Task WriteDevicesAsync(MqttOptions mqtt, CancellationToken cancellationToken)
    {
        await using var session = await Gateway.VisitAsync(mqtt, time, cancellationToken);
        await output.WriteLineAsync($"Broker: {mqtt.Brokers} answers", CancellationToken.None);
        var file = new GatewayFile(machine.Folder, mqtt, new());
        var name = file.Exists ? $"{file.ReadJson()["name"]}" : null;
        var all = name is null
            ? []
            : await new SelectedAgents(session, name).NewFeed().WatchAsync(cancellationToken).FirstAsync(cancellationToken);
        var devices = all.Where(static one => one.Id.Device != LiveTopic.All)
            .OrderBy(static one => one.Name, StringComparer.Ordinal)
            .ToList();
        await output.WriteLineAsync(
            $"Datasets: {NamesOf([.. devices.Select(static one => one.Id.Dataset).Distinct(StringComparer.Ordinal)])}",
            CancellationToken.None
        );
        await output.WriteLineAsync($"Devices: {NamesOf(devices.ConvertAll(static one => one.Name))}", CancellationToken.None);
        await output.WriteLineAsync(
            $"Alarms: {NamesOf([.. all.Where(static one => one.Alarm is not null).Select(static one => one.Name)])}",
            CancellationToken.None
        );
    }
}
