using System.Text.Json.Nodes;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Tests.Control.Slices;

/// <summary>Jobs for the devices of a plant: two to a line, four to a hall. The top aggregator runs on the hub.</summary>
internal static class SlicedJobs
{
    /// <summary>The last agent by name.</summary>
    public const string Hub = "zz-hub";

    private const string Trainer = "{'name':'trainer','isDataConsumer':true}";
    private const string Top = "{'name':'top','needs':{'labels':{'hub':'yes'}}}";
    private const string Trunk = "{'name':'trunk','pair':['middle','top']}";
    private const string Leaves = "{'name':'leaves','pair':['trainer','middle'],'groupBy':{'label':'hall'}}";

    private static readonly Dictionary<string, (string Roles, string Channels)> s_topologies = new(StringComparer.Ordinal)
    {
        ["flat"] = ($"{Trainer},{Top}", "{'name':'param','pair':['trainer','top']}"),
        ["selector"] = ($"{Trainer},{Top}", "{'name':'param','pair':['trainer','top'],'selector':{'kind':'random','count':3}}"),
        ["two tiers"] = ($"{Trainer},{{'name':'middle'}},{Top}", $"{Leaves},{Trunk}"),
        ["three tiers"] = (
            $"{Trainer},{{'name':'line'}},{{'name':'middle'}},{Top}",
            "{'name':'leaves','pair':['trainer','line'],'groupBy':{'label':'line'}},"
                + $"{{'name':'lines','pair':['line','middle'],'groupBy':{{'label':'hall'}}}},{Trunk}"
        ),
        ["listed groups"] = (
            $"{Trainer},{{'name':'middle','groupAssociation':[{{'leaves':'h0'}},{{'leaves':'h1'}}]}},{Top}",
            $"{Leaves},{Trunk}"
        ),
        ["replicas"] = ($"{Trainer},{{'name':'middle','replica':2}},{Top}", $"{Leaves},{Trunk}"),
        ["hybrid"] = (
            $"{Trainer},{Top}",
            "{'name':'ring','pair':['trainer','trainer'],'groupBy':{'label':'hall'}},{'name':'param','pair':['trainer','top']}"
        ),
        ["asynchronous"] = (
            $"{Trainer},{{'name':'middle','replica':2,'program':'asynchronous-aggregator'}},"
                + "{'name':'top','program':'asynchronous-aggregator','needs':{'labels':{'hub':'yes'}}}",
            $"{Leaves},{Trunk}"
        ),
        ["coordinator"] = (
            $"{Trainer},{{'name':'middle','replica':2}},{{'name':'planner','program':'coordinator'}},{Top}",
            $"{{'name':'leaves','pair':['trainer','middle']}},{Trunk},{{'name':'a','pair':['trainer','planner']}},"
                + "{'name':'b','pair':['middle','planner']},{'name':'c','pair':['top','planner']}"
        ),
        ["side by side"] = ($"{Trainer},{Top}", "{'name':'param','pair':['trainer','top'],'groupBy':{'label':'hall'}}"),
        ["ring"] = (Trainer, "{'name':'ring','pair':['trainer','trainer']}"),
        ["canoe"] = (
            "{'name':'site','isDataConsumer':true}",
            "{'name':'peers','pair':['site','site'],'funcTags':{'site':['announce','exchange']}}"
        ),
        ["own program"] = (
            $"{{'name':'trainer','isDataConsumer':true,'program':'mine'}},{Top}",
            "{'name':'param','pair':['trainer','top']}"
        ),
    };

    /// <summary>The text of the job <c>demo</c>.</summary>
    /// <param name="topology">The name of its topology.</param>
    /// <param name="changes">Members that replace the usual ones, with single quotes.</param>
    public static string Text(string topology, string changes = "")
    {
        var (roles, channels) = s_topologies[topology];
        var job = Parse(
            $$"""
            'job':'demo','seed':5,'topology':{'roles':[{{roles}}],'channels':[{{channels}}]},
            'datasets':[{'name':'all','onBoard':'rows*','holdOut':'20%','standardize':'pooled'}],
            'model':{'kind':'softmax'},'rounds':{'count':3,'quorum':'all'},'fleet':{'lease':'1h'}
            """
        );
        foreach (var (key, value) in Parse(changes))
        {
            job[key] = value?.DeepClone();
        }

        return job.ToJsonString();
    }

    public static string Agent(int device) => $"device-{device:0000}";

    /// <summary>Even devices all call their dataset <c>rows</c>, so the job renames it.</summary>
    public static DatasetOnBoard Dataset(int device) =>
        new(
            device % 2 == 0 ? "rows" : $"rows-{device}",
            Labels: new Dictionary<string, string>(StringComparer.Ordinal) { ["line"] = $"l{device / 2}", ["hall"] = $"h{device / 4}" }
        );

    private static JsonObject Parse(string members) => JsonNode.Parse($"{{{members.Replace('\'', '"')}}}")!.AsObject();
}
