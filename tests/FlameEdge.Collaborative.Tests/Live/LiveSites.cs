using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Models;
using FlameEdge.Models.Description;

namespace FlameEdge.Tests.Collaborative.Live;

/// <summary>Small live sites of a world in which the first value tells the class.</summary>
internal static class LiveSites
{
    public static readonly string[] Classes = ["low", "high"];

    public static readonly DataDescription Description = new()
    {
        Classes = Classes,
        Standardize = "given",
        Features =
        [
            .. new[] { "a", "b", "c" }.Select(static name => new DescribedFeature
            {
                Column = name,
                Mean = [0],
                Deviation = [1],
            }),
        ],
    };

    public static SiteSetup SetupOf(string name) =>
        new()
        {
            Name = name,
            Classes = Classes,
            SampleShape = [3],
            Inputs = "test",
            Seed = 7,
        };

    public static SharedSite Make(string name = "site") =>
        new(
            SetupOf(name),
            new Site(
                SetupOf(name),
                DenseNetwork.Drawn(3, [3, 16, 2]),
                new() { Collaborates = false, ReplayAmong = 40 },
                TimeProvider.System
            )
        );

    /// <summary>A row and its label.</summary>
    /// <param name="random">Draws it.</param>
    /// <param name="place">Where the second value is: what the site takes for its conditions.</param>
    public static (float[] Row, int Label) Draw(PortableRandom random, float place = 0)
    {
        var label = random.Below(2);
        return ([(label * 2) - 1 + (float)(0.3 * random.Normal()), place, (float)random.Normal()], label);
    }
}
