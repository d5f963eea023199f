namespace FlameEdge.Tests.Collaborative.Year;

/// <summary>
/// What sites needed in a month. Of memory the least counts, since threads of the test hold more or less of it besides, and a leak raises
/// the least too; of the rest the peak does.
/// </summary>
/// <param name="Memory">Managed memory after a collection, in bytes, for one site.</param>
/// <param name="Disk">Bytes of state, for one site.</param>
/// <param name="Keys">Documents and blobs of the site that has most.</param>
/// <param name="Cards">Cards that workers have left standing for others.</param>
internal readonly record struct Peaks(long Memory, long Disk, int Keys, int Cards)
{
    // What a site holds. Memory is compared with it and not with the first month's figure: other tests' rests, collected late, make that
    // one too small, even negative.
    private const long Site = 800_000;

    /// <summary>True where something is more than so many times as much.</summary>
    public bool Exceeds(Peaks other, double times) =>
        Memory - other.Memory > Site * (times - 1) || Disk > other.Disk * times || Keys > other.Keys * times || Cards > other.Cards * times;

    public override string ToString() => $"{Memory / 1000, 6} kB memory, {Disk / 1000, 5} kB disk, {Keys, 2} keys, {Cards} cards";
}
