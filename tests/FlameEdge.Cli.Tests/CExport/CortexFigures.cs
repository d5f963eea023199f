using System.Globalization;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.CExport;

/// <summary><c>./test long microcontroller</c>: learned models on the host and on an emulated Cortex-M4F.</summary>
[Trait("group", "all")]
public sealed class CortexFigures(ITestOutputHelper output) : Tool
{
    private const string Compiler = "arm-none-eabi-gcc";
    private const string Emulation = "-M mps2-an386 -display none -monitor none -serial none -semihosting -icount shift=0 -kernel";

    private static readonly string[] s_target = ["-mcpu=cortex-m4", "-mfpu=fpv4-sp-d16", "-mfloat-abi=hard", "-Os"];

    [Fact(Explicit = true)]
    public async Task The_trees_of_the_README_need_under_50_kB_of_flash_and_1_kB_of_stack()
    {
        using var bench = new HeaderBench(await MadeModels.LearnAsync(Folder, MadeModels.Presses, "press-*.csv", "--label state"));
        float[] values = [.. Directory.GetFiles(MadeModels.Presses, "*.csv").SelectMany(bench.Read)];

        var (flash, stack) = await MeasureAsync("presses", bench, values, "float");

        Assert.InRange(flash, 1, 49_999);
        Assert.InRange(stack, 1, 999);
        Assert.InRange((await MeasureAsync("presses", bench, values, "int16")).Flash, 1, flash - 1);
    }

    [Theory(Explicit = true)]
    [InlineData("plants/hydraulic", "cooler-*", "--label accumulator")]
    [InlineData("plants/gearbox", "load-*", "--label state --window 256")]
    [InlineData("plants/gas-turbine", "year-*", "--label NOX")]
    [InlineData("occupancy", "*train.csv.gz", "--label Occupancy --set model.kind=mlp --set model.hidden=[64,32] --set rounds.count=5")]
    public async Task Host_and_chip_agree_with_the_tool_on_real_data(string name, string pattern, string options)
    {
        Assert.False(SharedData.IsAbsent, SharedData.Absent);
        var data = SharedData.Path("data", name);
        using var bench = new HeaderBench(await MadeModels.LearnAsync(Folder, data, pattern, options));

        await MeasureAsync(name, bench, bench.Read(Directory.GetFiles(data, "*test.csv.gz")[0]), "float");
    }

    private static int[] NumbersIn(string text) =>
        [
            .. text.Split([' ', '\t', '\n'], StringSplitOptions.RemoveEmptyEntries)
                .Where(static word => word.All(char.IsAsciiDigit))
                .Select(static word => int.Parse(word, CultureInfo.InvariantCulture)),
        ];

    // Code, tables, names and initial values, with all that they need of the libraries.
    private static async Task<int> FlashAsync(TemporaryFolder folder)
    {
        string[] link = ["-nostartfiles", "-Wl,--gc-sections,-e,call,-u,names", "-lm", $"-o{folder["alone"]}"];
        await CTools.RunAsync(Compiler, [.. s_target, $"-I{folder.Path}", CTools.Source("call.c"), .. link]);
        return NumbersIn(await CTools.RunAsync("arm-none-eabi-size", folder["alone"])).Take(2).Sum();
    }

    private async Task<(int Flash, int Stack)> MeasureAsync(string name, HeaderBench bench, float[] values, string leaves)
    {
        var printed = NumbersIn(await bench.ExportAsync("--leaves", leaves));
        List<double> differences = [];
        foreach (var compiler in new[] { "gcc", "clang" })
        {
            await bench.CompileAsync(compiler);
            differences.Add(await bench.CompareAsync(values, await bench.RunAsync(values)));
        }

        // Firmware is mostly built in the GNU dialect, which fuses multiplications with additions.
        string[] board = ["-ffp-contract=fast", "--specs=rdimon.specs", "-Wl,--wrap=call,--section-start=.vectors=0"];
        await CTools.RunAsync(Compiler, [.. s_target, .. board, CTools.Source("board.c"), .. bench.Build]);
        var used = NumbersIn(await CTools.RunAsync("qemu-system-arm", [.. Emulation.Split(' '), bench.Folder["rows"]]));
        var found = bench.TakeOutputs();
        differences.Add(await bench.CompareAsync(values, found));
        var flash = await FlashAsync(bench.Folder);
        output.WriteLine(
            $"{name}, {leaves}: flash {flash} B (printed {printed[1]} kB), stack {used[0]} B (printed {printed[2]}), "
                + $"{used[1]} instructions, {found.Length} rows agree within {differences.Max():0.0000000}"
        );
        Assert.InRange(flash, printed[0], printed[1] * 1000);
        Assert.InRange(used[0], 1, printed[2]);
        return (flash, used[0]);
    }
}
