using FlameEdge.Agent;
using FlameEdge.Diagnostics;
using FlameEdge.View;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

await using var log = new PlainWriter(Console.Error);
try
{
    await using var server = await ViewServer.StartAsync(new ConfigurationBuilder().AddCommandLine(args).Build(), log, TimeProvider.System);
    Console.WriteLine(
        $"Open this address in a browser{(server.Address.IsLoopback ? " on this machine" : string.Empty)}. "
            + $"Ctrl-C ends the page.{Environment.NewLine}{server.Address}"
    );
    await server.RunAsync(Console.IsInputRedirected ? Console.OpenStandardInput() : null);
    return ExitCode.Ok;
}
catch (Exception error) when (error is FlameEdgeException or IOException or OptionsValidationException)
{
    await log.WriteLineAsync(error.Message);
    return error is IOException ? ExitCode.PortInUse : ExitCode.BadJob;
}
