namespace FlameEdge.Reference.Tests.Released;

/// <summary>The check of the released surface finds each kind of break, and accepts additions.</summary>
public sealed class BinarySurfaceTests
{
    [Theory]
    [InlineData(typeof(Plot), typeof(PlotWithOptionalArgument), "lost 'static Write(String path) : String'")]
    [InlineData(typeof(Settable), typeof(InitOnly), "lost 'set_Size(Int32 value) : Void'")]
    [InlineData(typeof(Settable), typeof(Sealed), "lost 'is not sealed'")]
    [InlineData(typeof(Level), typeof(WiderLevel), "lost 'is an enum of Int32'")]
    [InlineData(typeof(IRule), typeof(IRuleWithNewMember), "derived types now must implement Reset() : Void")]
    public void A_break_is_found(Type released, Type current, string expected) =>
        Assert.Contains(expected, BinarySurface.Breaks(BinarySurface.Of(released), BinarySurface.Of(current)));

    [Theory]
    [InlineData(typeof(Plot), typeof(PlotWithOverload))]
    [InlineData(typeof(Sealed), typeof(Settable))]
    [InlineData(typeof(IRule), typeof(IRuleWithDefaultMember))]
    public void An_addition_is_no_break(Type released, Type current) =>
        Assert.Empty(BinarySurface.Breaks(BinarySurface.Of(released), BinarySurface.Of(current)));

    public enum Level
    {
        Low,
    }

    public enum WiderLevel : long
    {
        Low,
    }

    public interface IRule
    {
        void Apply();
    }

    public interface IRuleWithNewMember
    {
        void Apply();

        void Reset();
    }

    public interface IRuleWithDefaultMember
    {
        void Apply();

        void Reset() => Apply();
    }

    public static class Plot
    {
        public static string Write(string path) => path;
    }

    public static class PlotWithOptionalArgument
    {
        public static string Write(string path, string title = "") => path + title;
    }

    public static class PlotWithOverload
    {
        public static string Write(string path) => path;

        public static string Write(string path, string title) => path + title;
    }

    public class Settable
    {
        public int Size { get; set; }
    }

    public class InitOnly
    {
        public int Size { get; init; }
    }

    public sealed class Sealed
    {
        public int Size { get; set; }
    }
}
