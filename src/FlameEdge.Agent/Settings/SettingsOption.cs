using System.CommandLine;

namespace FlameEdge.Agent.Settings;

/// <summary><c>--config</c> of the verbs whose options may come from a settings file and from variables.</summary>
internal sealed class SettingsOption : Option<string?>
{
    public SettingsOption()
        : base("--config")
    {
        Description =
            $"JSON file with values for the broker options; by default {SettingsFile.DefaultName} in the current folder, if it exists";
        HelpName = "FILE";
    }
}
