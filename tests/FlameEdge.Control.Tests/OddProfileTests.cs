using FlameEdge.Control.Profiles;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Control;

public sealed class OddProfileTests
{
    [Fact]
    [Trait("group", "all")]
    public void A_sensor_profile_with_any_odd_value_is_read_or_rejected()
    {
        using var folder = new TemporaryFolder();
        var sound = File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "firmware-profiles", "stm32", "profile.json"));

        var errors = OddNotices
            .Of(sound)
            .Select(
                (odd, index) =>
                {
                    File.WriteAllText(folder[$"{index}.json"], odd);
                    return Record.Exception(() => SensorProfile.Read(folder[$"{index}.json"]));
                }
            )
            .OfType<Exception>()
            .ToList();

        Assert.All(errors, static error => Assert.IsType<TopologyException>(error));
        Assert.Contains(errors, static error => error.Message.Contains("'fields' holds null", StringComparison.Ordinal));
    }
}
