using FlameEdge.Collaborative.Roles;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Collaborative.Roles;

/// <summary>What is remembered and cannot be read is told in one line; that a site comes back whole is tested with its role.</summary>
public class SiteMemoryTests
{
    private static readonly WorkerId s_site = new("site_0");

    [Theory]
    [InlineData(
        """{"blob":"b","batches":3,"format":2}""",
        "the stored state of site_0 was written by a later release of FlameEdge (format 2, this one reads 1). Use that release, or "
            + "start in another folder to learn from the beginning"
    )]
    [InlineData(
        """{"blob":"b","batches":3,"format":1}""",
        "the stored state of site_0 is damaged. Start it in another folder to learn from the beginning"
    )]
    [InlineData(
        """{"blob":"b","batches":3}""",
        "the stored state of site_0 is damaged. Start it in another folder to learn from the beginning"
    )]
    public async Task A_later_form_is_not_taken_for_damage(string document, string message)
    {
        var state = new MemoryStateStore();
        await state.CommitAsync(
            [new StateChange(SiteMemory.Collection, s_site.Value, System.Text.Encoding.UTF8.GetBytes(document))],
            TestContext.Current.CancellationToken
        );

        var error = await Assert.ThrowsAsync<StateException>(() =>
            new SiteMemory(state, s_site).RecallAsync(null!, null, TestContext.Current.CancellationToken)
        );

        Assert.Equal(message, error.Message);
    }
}
