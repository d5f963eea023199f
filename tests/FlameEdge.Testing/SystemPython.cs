using Xunit;

namespace FlameEdge.Testing;

/// <summary>The system's Python with its NumPy.</summary>
public static class SystemPython
{
    /// <summary>The interpreter. Without NumPy, the test is skipped.</summary>
    public static string Path
    {
        get
        {
            Assert.SkipUnless(
                Directory.Exists("/usr/lib/python3/dist-packages/numpy"),
                "python3-numpy is not installed (run ./test setup)"
            );
            return "/usr/bin/python3";
        }
    }
}
