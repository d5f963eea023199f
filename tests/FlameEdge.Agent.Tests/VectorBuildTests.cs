namespace FlameEdge.Agent.Tests;

public sealed class VectorBuildTests
{
    private const string Haswell = "flags\t\t: fpu sse2 ssse3 fma sse4_1 sse4_2 movbe popcnt xsave avx f16c abm bmi1 avx2 bmi2 erms";

    [Fact]
    public void A_processor_with_all_instructions_runs_the_build_for_AVX2() =>
        Assert.True(VectorBuild.CanRunOn(["processor\t: 0", "vmx flags\t: ept", Haswell, "bugs\t: spectre_v1"]));

    [Theory]
    [InlineData("fma")]
    [InlineData("movbe")]
    [InlineData("xsave")]
    [InlineData("avx")]
    [InlineData("f16c")]
    [InlineData("abm")]
    [InlineData("bmi1")]
    [InlineData("avx2")]
    [InlineData("bmi2")]
    public void One_missing_instruction_keeps_the_plain_build(string flag) =>
        Assert.False(VectorBuild.CanRunOn([Haswell.Replace($" {flag} ", " ", StringComparison.Ordinal)]));

    [Fact]
    public void A_file_without_flags_keeps_the_plain_build() => Assert.False(VectorBuild.CanRunOn(["Features\t: fp asimd"]));
}
