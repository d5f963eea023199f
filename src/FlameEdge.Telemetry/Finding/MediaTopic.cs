using System.Text.Encodings.Web;
using System.Text.Json;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding;

/// <summary>A topic with pictures or clips. The search only names it: no decoder sees its bytes until a person adds a dataset.</summary>
/// <param name="Format"><c>images</c> or <c>wav</c>.</param>
internal sealed record MediaTopic(string Topic, string Format)
{
    /// <summary>What the topic has, as the list of left-out topics names it.</summary>
    public string Content => Format == SampleFormats.Sound ? "sound" : "pictures";

    /// <summary>The sentence that shows how to read the topic.</summary>
    public string Advice =>
        $"To read {Content}, add this to 'telemetry' in agent.json: "
        + $$"""{ "name": "{{Dataset}}", "filter": "{{Filter}}", "format": "{{Format}}" }""";

    private string Dataset => Format == SampleFormats.Sound ? "microphones" : "cameras";

    private JsonEncodedText Filter => JsonEncodedText.Encode(Topic, JavaScriptEncoder.UnsafeRelaxedJsonEscaping);

    /// <summary>True if the dataset reads these files.</summary>
    public bool IsReadBy(TelemetrySettings dataset) => dataset.Format == Format && TopicFilter.Matches(dataset.Filter, Topic);
}
