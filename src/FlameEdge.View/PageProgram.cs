using System.Net.Sockets;
using FlameEdge.Agent;
using FlameEdge.Diagnostics;
using FlameEdge.View.People;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace FlameEdge.View;

/// <summary>Runs the page, in a process of its own or inside the native tool.</summary>
internal static class PageProgram
{
    /// <summary>Serves until it is cancelled, and returns an exit code.</summary>
    /// <param name="settings">
    /// Each as <c>--key=value</c>; see <see cref="ViewServer.StartAsync"/>. With <c>--hash</c> alone, the program only writes the hash of
    /// the password in its input, because the .NET tool has no ASP.NET Core.
    /// </param>
    /// <param name="writeLine">Receives a hint, and then the address.</param>
    /// <param name="input">The page also stops when this stream ends; null for none.</param>
    public static async Task<int> RunAsync(
        string[] settings,
        Action<string> writeLine,
        TextWriter errors,
        Stream? input,
        CancellationToken cancellationToken
    )
    {
        if (settings is ["--hash"] && input is not null)
        {
            using var reader = new StreamReader(input);
            writeLine(PasswordHashes.Hash(await reader.ReadToEndAsync(cancellationToken)));
            return ExitCode.Ok;
        }

        await using var log = new PlainWriter(errors);
        try
        {
            await using var server = await ViewServer.StartAsync(
                new ConfigurationBuilder().AddCommandLine(settings).Build(),
                log,
                TimeProvider.System
            );
            writeLine($"Open the dashboard in a browser{(server.Address.IsLoopback ? " on this machine" : string.Empty)}. Ctrl+C ends it.");
            writeLine($"{server.Address}");
            await server.RunAsync(input, cancellationToken);
            return ExitCode.Ok;
        }
        catch (SocketException error)
        {
            await log.WriteLineAsync($"the dashboard cannot listen: {error.Message}; check --address and --port");
            return ExitCode.PortInUse;
        }
        catch (Exception error) when (error is FlameEdgeException or IOException or OptionsValidationException)
        {
            await log.WriteLineAsync(error.Message);
            return error is IOException ? ExitCode.PortInUse : ExitCode.BadJob;
        }
    }
}
