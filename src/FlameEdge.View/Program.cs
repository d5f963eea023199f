using FlameEdge.Diagnostics;
using FlameEdge.View;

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
