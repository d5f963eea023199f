using System.Text;
using System.Text.Json;
using FlameEdge.Cli.Operating;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Cli.Tests.Fleet;

public sealed class BlindTelemetryFindingTests
{
    [Theory]
    [InlineData("'messages':0,'rows':{'a':5},'dropped':{}", "no message since")]
    [InlineData("'messages':300,'rows':{},'dropped':{}", "no rows of 300 messages; check")]
    [InlineData("'messages':300,'rows':{},'windows':0,'dropped':{},'droppedPercent':0", "0 windows of 300 messages; check")]
    [InlineData(
        "'messages':90,'rows':{},'windows':2,'dropped':{'malformed bar':46},'droppedPercent':51",
        "malformed: the message is unreadable"
    )]
    [InlineData("'messages':9000,'rows':{'a':5},'dropped':{'too many devices':1},'fault':'it is full'", "too many devices: the dataset is")]
    [InlineData("'messages':9000,'rows':{'a':5},'dropped':{'failed IOException':1},'droppedPercent':0", "failed: the message caused")]
    [InlineData("'messages':9000,'rows':{'a':5},'dropped':{'gap':30},'droppedPercent':51", "gap: a gap in time")]
    [InlineData("'messages':90,'rows':{'a':5},'dropped':{'no label':70},'droppedPercent':0", "'hold'")]
    public void A_dataset_that_is_blind_is_bad(string figures, string words)
    {
        var finding = FindingOf(figures);

        Assert.False(finding.IsWell);
        Assert.Contains(words, finding.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("'messages':1,'rows':{},'windows':1,'dropped':{'empty window':1},'droppedPercent':0", "empty window: a window had")]
    [InlineData("'messages':12,'rows':{},'dropped':{}", "no rows of 12 messages")]
    [InlineData("'messages':300,'rows':{},'dropped':{},'droppedPercent':0,'waiting':'it has seen 5 h'", "300 messages; it has seen 5 h")]
    [InlineData("'messages':900,'rows':{'a':5},'dropped':{'other device':880},'droppedPercent':0", "other device: the sender has never")]
    [InlineData("'messages':90,'rows':{'a':5},'dropped':{'repeated':60},'droppedPercent':0", "repeated: the same reading")]
    [InlineData("'messages':90,'rows':{'a':5},'dropped':{'malformed':50},'droppedPercent':0", "dropped: malformed 50")]
    [InlineData("'messages':90,'rows':{'a':5},'dropped':{'of a later version':1},'droppedPercent':2", "its log names them")]
    public void A_dataset_that_works_waits_or_has_recovered_is_well(string figures, string words)
    {
        var finding = FindingOf(figures);

        Assert.True(finding.IsWell);
        Assert.Contains(words, finding.Text, StringComparison.Ordinal);
    }

    private static Finding FindingOf(string figures)
    {
        var birth =
            "{'agent':'gw','incarnation':1,'version':'test','limits':{},"
            + "'hardware':{'architecture':'x64','cores':1,'memoryBytes':1,'freeStorageBytes':1},'telemetry':{'pumps':{"
            + figures
            + "}}}";
        var read = JsonSerializer.Deserialize(Encoding.UTF8.GetBytes(birth.Replace('\'', '"')), FleetJson.Default.AgentBirth);
        return Assert.Single(TelemetryFindings.Of([read!])); // It is an object.
    }
}
