using System.Reflection;

namespace FlameEdge.Diagnostics;

/// <summary>The version of FlameEdge itself, also inside a user's program.</summary>
/// <param name="Number">Such as <c>0.3.0</c>.</param>
/// <param name="Commit">The start of the commit's hash; null if the build had no Git repository.</param>
internal sealed record BuildVersion(string Number, string? Commit)
{
    private const int CommitDigits = 8;

    public static BuildVersion Current { get; } = ReadCurrent();

    /// <summary>Reads an informational version. The SDK adds the commit as the last part of what follows the plus sign.</summary>
    public static BuildVersion Parse(string text)
    {
        var parts = text.Split('+', 2);
        var last = parts is [_, var metadata] ? metadata.Split('.')[^1] : string.Empty;
        return new(parts[0], last.Length >= CommitDigits && last.All(char.IsAsciiHexDigit) ? last[..CommitDigits] : null);
    }

    public override string ToString() => Commit is null ? Number : $"{Number}, commit {Commit}";

    // Packages and published programs have the commit in their assemblies. A plain build has it in its runtimeconfig.json.
    private static BuildVersion ReadCurrent()
    {
        var attribute = typeof(BuildVersion).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>();
        var compiled = Parse(attribute?.InformationalVersion ?? "unknown");
        return compiled.Commit is null ? Parse($"{compiled.Number}+{AppContext.GetData("FlameEdge.Commit")}") : compiled;
    }
}
