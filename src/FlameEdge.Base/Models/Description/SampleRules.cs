namespace FlameEdge.Models.Description;

/// <summary>The versions of the rules for folders of pictures and recordings. A run and its model keep those that it began with.</summary>
internal static class SampleRules
{
    /// <summary>Version 47035ed8: the last rows of a class are held out, and the last block of a shrunk picture counts in full.</summary>
    public const int Former = 0;

    /// <summary>Whole recordings or the files of a folder <c>test</c> are held out, and pictures are shrunk as Pillow does it.</summary>
    public const int WholeFiles = 1;

    /// <summary>Also, each autoencoder leaves out the classes that a folder <c>train</c> lacks, and the files beside that folder.</summary>
    public const int Current = 2;
}
