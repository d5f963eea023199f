using System.Globalization;
using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Documentation;

/// <summary>Runs a page's blocks in order in one shell, as a reader would, and compares what they write with what the page shows.</summary>
internal static partial class PageRun
{
    private const int LastLines = 30;

    /// <summary>Runs them.</summary>
    /// <param name="page">The page.</param>
    /// <param name="runs">The blocks to run.</param>
    /// <param name="bound">How long they may take together.</param>
    /// <returns>What went wrong, with the page and the line.</returns>
    public static async Task<IReadOnlyList<string>> FaultsAsync(DocumentationPage page, IReadOnlyList<CodeBlock> runs, TimeSpan bound)
    {
        using var checkout = new Checkout((int)bound.TotalSeconds);
        await File.WriteAllTextAsync(checkout.Beside("page.sh"), checkout.WithPorts(Script(page, runs)));

        // What the page leaves running ends with it: the shell's own jobs, by their numbers.
        await File.WriteAllTextAsync(
            checkout.Beside("session.sh"),
            $$"""
            exec 2>&1
            set -m
            end() { trap - ERR; for job in $(jobs -p); do kill -- -$job; done; wait; }
            trap end EXIT
            trap 'code=$?; printf "\n@failed %s %s\n" $LINENO $code; exit 1' ERR
            cd '{{checkout.Folder}}'
            . '{{checkout.Beside("page.sh")}}'
            """
        );
        await using var shell = RunningProgram.Start("/bin/bash", [checkout.Beside("session.sh")], environment =>
            Prepare(environment, checkout)
        );
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        patience.CancelAfter(bound + TimeSpan.FromSeconds(30));
        var (code, output, _) = await shell.EndAsync(patience.Token);
        return Failure().Match(output) is { Success: true } failure
                ?
                [
                    $"{page.Name}:{failure.Groups["line"].Value}: the command ended with exit code {failure.Groups["code"].Value}:\n"
                        + $"{Last(output[..failure.Index])}",
                ]
            : code != 0 ? [$"{page.Name}: the shell ended with exit code {code}:\n{Last(output)}"]
            : [.. Missing(page, runs, output)];
    }

    /// <summary>Every command keeps the line that it has in the page, so that the shell can name it.</summary>
    private static string Script(DocumentationPage page, IReadOnlyList<CodeBlock> runs)
    {
        var script = new string[page.LineCount];
        Array.Fill(script, string.Empty);
        foreach (var (line, command) in runs.Any(static block => block.IsSlow) ? page.Unseen : [])
        {
            script[line - 1] = command;
        }

        foreach (var block in runs)
        {
            script[block.Line - 2] = string.Create(CultureInfo.InvariantCulture, $"printf '\\n@begins {block.Line}\\n'");
            for (var index = 0; index < block.Lines.Count; index++)
            {
                script[block.Line - 1 + index] = block.Lines[index];
            }

            if (block.Seconds is { } seconds)
            {
                script[block.Line - 2 + block.Lines.Count] = string.Create(
                    CultureInfo.InvariantCulture,
                    $"timeout -s INT {seconds} {block.Lines[^1]} || [ $? = 124 ]"
                );
            }
        }

        return string.Join('\n', script) + '\n';
    }

    private static IEnumerable<string> Missing(DocumentationPage page, IReadOnlyList<CodeBlock> runs, string output)
    {
        CodeBlock? before = null;
        foreach (var block in page.Blocks)
        {
            if (
                block.Mark == "shows"
                && before is { Runs: true }
                && runs.Contains(before)
                && ShownOutput.Missing(block.Lines, OutputOf(before, output)) is { } index
            )
            {
                yield return string.Create(
                    CultureInfo.InvariantCulture,
                    $"{page.Name}:{block.Line + index}: the output has no line '{block.Lines[index].Trim()}'. It ends with:\n{Last(OutputOf(before, output))}"
                );
            }

            if (block.Mark != "shows")
            {
                before = block;
            }
        }
    }

    /// <summary>What a block wrote. Programs in the background may write later, so theirs reaches to the end.</summary>
    private static string OutputOf(CodeBlock block, string output)
    {
        var text = output[
            (output.IndexOf(string.Create(CultureInfo.InvariantCulture, $"@begins {block.Line}\n"), StringComparison.Ordinal) + 1)..
        ];
        var end = text.IndexOf("\n@begins ", StringComparison.Ordinal);
        return end < 0 || block.Lines.Any(line => line.TrimEnd().EndsWith('&')) ? text : text[..end];
    }

    private static string Last(string output) => string.Join('\n', output.TrimEnd().Split('\n').TakeLast(LastLines));

    private static void Prepare(IDictionary<string, string?> environment, Checkout checkout)
    {
        foreach (var name in environment.Keys.Where(name => name.StartsWith("FLAMEEDGE_", StringComparison.Ordinal)).ToList())
        {
            environment.Remove(name);
        }

        RunningProgram.CompileQuickly(environment);
        environment["NO_COLOR"] = "1";
        environment["HOME"] = checkout.Home;
        environment["PATH"] = $"{checkout.Programs}:{environment["PATH"]}:/usr/sbin";
    }

    [GeneratedRegex(@"^@failed (?<line>\d+) (?<code>\d+)$", RegexOptions.Multiline, 60_000)]
    private static partial Regex Failure();
}
