using System.Runtime.InteropServices;

namespace FlameEdge.Files;

/// <summary>Releases the pages of a native program's file that only its start has read.</summary>
/// <remarks>
/// Before Main, the runtime unpacks its tables of types from the read-only data, and never reads the packed form again.
/// Linux keeps released pages in its file cache as long as it has room, and maps them again when the program reads them.
/// </remarks>
internal static partial class StartupPages
{
    // From elf.h and mman.h: AT_PHDR, AT_PHNUM, PT_LOAD, PT_PHDR, PF_R and MADV_DONTNEED.
    private const uint HeadersAddress = 3;
    private const uint HeadersCount = 5;
    private const uint Loaded = 1;
    private const uint Headers = 6;
    private const uint ReadOnly = 4;
    private const int DoNotNeed = 4;

    /// <summary>Call it once, at the start. It does nothing on other systems than 64-bit Linux.</summary>
    public static unsafe void Release()
    {
        if (!OperatingSystem.IsLinux() || !Environment.Is64BitProcess)
        {
            return;
        }

        var address = AuxiliaryValue(HeadersAddress);
        var segments = new ReadOnlySpan<Segment>((void*)address, (int)AuxiliaryValue(HeadersCount));
        if (segments is not [{ Type: Headers } first, ..])
        {
            return;
        }

        var page = (nuint)Environment.SystemPageSize;
        foreach (var segment in segments)
        {
            // Such a segment is never written, so its whole pages equal the file.
            var start = address - first.Address + segment.Address;
            var from = (start + page - 1) / page * page;
            var to = (start + segment.FileBytes) / page * page;
            if (segment is { Type: Loaded, Flags: ReadOnly } && to > from)
            {
                _ = Advise(from, to - from, DoNotNeed);
            }
        }
    }

    [LibraryImport("libc", EntryPoint = "getauxval")]
    private static partial nuint AuxiliaryValue(nuint type);

    [LibraryImport("libc", EntryPoint = "madvise")]
    private static partial int Advise(nuint start, nuint length, int advice);

    // The first fields of Elf64_Phdr.
    [StructLayout(LayoutKind.Sequential, Size = 56)]
    private readonly record struct Segment(uint Type, uint Flags, nuint Offset, nuint Address, nuint PhysicalAddress, nuint FileBytes);
}
