using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using FlameEdge.Models.Loops;

namespace FlameEdge.Trainers;

/// <summary>Prepares the start of a child. Nothing from a job becomes an argument or the name of a variable.</summary>
internal static class ChildStart
{
    private const string Module = "flameedge.py";

    // These belong to the agent: its settings, its credentials and its line to the service manager.
    private static readonly string[] s_removed = ["FLAMEEDGE_", "NOTIFY_SOCKET", "CREDENTIALS_DIRECTORY", "WATCHDOG_"];

    /// <summary>Writes the Python module into a folder.</summary>
    public static void WriteModule(string folder)
    {
        using var module = typeof(ChildStart).Assembly.GetManifestResourceStream(Module)
            ?? throw new InvalidOperationException($"{Module} is not embedded.");
        using var file = File.Create(Path.Combine(folder, Module));
        module.CopyTo(file);
    }

    /// <summary>The command with its folder and environment.</summary>
    /// <param name="folder">The private folder that has the Python module.</param>
    /// <param name="pipe">The path that the child connects to.</param>
    public static ProcessStartInfo Of(IReadOnlyList<string> command, LoopSite site, string folder, string pipe)
    {
        var start = new ProcessStartInfo(command[0], command.Skip(1))
        {
            WorkingDirectory = site.Folder,
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        Prepare(start.Environment, site, folder, pipe);
        return start;
    }

    /// <summary>Turns the variables of this process into those of a child.</summary>
    public static void Prepare(IDictionary<string, string?> variables, LoopSite site, string folder, string pipe)
    {
        foreach (var name in variables.Keys.Where(IsOfAgent).ToList())
        {
            variables.Remove(name);
        }

        variables["FLAMEEDGE_PIPE"] = pipe;
        variables["FLAMEEDGE_FOLDER"] = folder;
        variables["FLAMEEDGE_SITE"] = JsonSerializer.Serialize(
            new(site.Data, JsonElement.Parse(site.Settings)),
            ChildJson.Default.ChildSite
        );
        variables["PYTHONPATH"] =
            variables.TryGetValue("PYTHONPATH", out var paths) && !string.IsNullOrEmpty(paths)
                ? $"{folder}{Path.PathSeparator}{paths}"
                : folder;
        variables["PYTHONIOENCODING"] = "utf-8:backslashreplace";
        variables["PYTHONUNBUFFERED"] = "1";
        variables.TryAdd("OMP_NUM_THREADS", site.Threads.ToString(CultureInfo.InvariantCulture));
    }

    private static bool IsOfAgent(string name) =>
        Array.Exists(s_removed, start => name.StartsWith(start, StringComparison.OrdinalIgnoreCase));
}
