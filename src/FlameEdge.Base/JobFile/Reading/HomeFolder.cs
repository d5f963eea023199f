namespace FlameEdge.JobFile.Reading;

/// <summary>Resolves paths that begin with <c>~</c>. Shells expand it only at the start of a word on the command line.</summary>
internal static class HomeFolder
{
    /// <summary>
    /// Resolves <c>~/x</c> in the user's home folder. Other paths are unchanged. So is <c>~/x</c> if <paramref name="folder"/> contains a
    /// real folder named <c>~</c>.
    /// </summary>
    /// <param name="path">A path as it was written.</param>
    /// <param name="folder">The folder that relative paths start from; the current folder by default.</param>
    public static string Resolve(string path, string folder = "")
    {
        if (path is not ("~" or ['~', '/' or '\\', ..]) || Path.Exists(Path.Combine(folder, "~")))
        {
            return path;
        }

        var home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        return home.Length == 0 ? path : Path.Combine(home, path[1..].TrimStart('/', '\\'));
    }
}
