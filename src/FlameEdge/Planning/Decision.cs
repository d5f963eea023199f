namespace FlameEdge.Planning;

/// <summary>What a rule has chosen or found, and the setting that undoes it.</summary>
/// <param name="Text">The sentence, up to the place of the remedy.</param>
/// <param name="Undo">The remedy; null for none.</param>
/// <param name="End">The text after the remedy.</param>
internal sealed record Decision(string Text, Setting? Undo = null, string End = "")
{
    /// <summary>The whole sentence, for users of the tool or of the library.</summary>
    public string In(Remedies remedies) => Undo is null ? Text : $"{Text}{remedies.Of(Undo)}{End}";
}
