namespace FlameEdge.Agent.Settings;

/// <summary>The value for an option that is absent from the command line.</summary>
/// <param name="Text">The value.</param>
/// <param name="Place">Its source: a file and line, or a variable.</param>
internal readonly record struct SettingValue(string Text, string Place);
