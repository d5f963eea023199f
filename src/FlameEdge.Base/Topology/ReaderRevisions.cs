namespace FlameEdge.Topology;

/// <summary>Changes of the readers that give other rows for the same files. A run's description stores which of them the run has.</summary>
[Flags]
internal enum ReaderRevisions : byte
{
    /// <summary>No change.</summary>
    None = 0,

    /// <summary>After version 59fe7813: yes and no, composed names, and times.</summary>
    Tables = 1,

    /// <summary>After release 0.5.0: failed reads, and lines of totals.</summary>
    FailedReads = 2,

    /// <summary>After version 47035ed8: whole files are held out, and pictures are shrunk as Pillow does it.</summary>
    WholeFiles = 4,

    /// <summary>After release 0.5.0: an autoencoder learns only from the usual files.</summary>
    UsualFiles = 8,
}
