using FlameEdge.Control.Fleet;
using FlameEdge.Rounds;

namespace FlameEdge.Reference.Tests;

/// <summary>metrics.md: the figures that programs report.</summary>
internal static class MetricsPage
{
    public static string Write()
    {
        var page = new Markdown("Metrics", "the summaries of AgentMetrics.cs and of src/FlameEdge.Base/Rounds");
        page.Paragraph("Agents report figures about themselves, and jobs report figures about each round.");
        page.Heading(2, "Agents");
        page.Paragraph("Every agent sends these figures as JSON, under `flameedge/fleet/{agent}/metrics`. Any MQTT client can read them:");
        page.Code("sh", "mosquitto_sub -v -t 'flameedge/fleet/+/metrics'");
        var json = new JsonPage(page);
        json.Write(typeof(AgentMetrics), "Agent metrics", 3);
        page.Heading(2, "Jobs");
        page.Paragraph(
            "`flame-edge run` writes the figures of all rounds to `result.json`. While a job runs, the [newest "
                + "round](topics.md#round) stands under `flameedge/job/{job}/{agent}/round`."
        );
        json.Write(typeof(JobResult), "Result", 3);
        return page.ToString();
    }
}
