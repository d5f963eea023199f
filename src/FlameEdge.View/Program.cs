using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.View;

using var process = OwnProcess.Claim();

// `flame-edge view` closes the input to end this program.
return await Utf8Console.RunAsync(
    (output, error) =>
        PageProgram.RunAsync(
            args,
            output.WriteLine,
            error,
            Console.IsInputRedirected ? Console.OpenStandardInput() : null,
            CancellationToken.None
        )
);
