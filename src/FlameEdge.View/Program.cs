using FlameEdge.View;

// `flame-edge view` closes the input to end this program.
return await PageProgram.RunAsync(
    args,
    Console.WriteLine,
    Console.Error,
    Console.IsInputRedirected ? Console.OpenStandardInput() : null,
    CancellationToken.None
);
