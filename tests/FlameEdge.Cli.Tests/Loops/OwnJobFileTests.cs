using System.Text.Json;
using FlameEdge.Agent.Reading;
using FlameEdge.Hosting;
using FlameEdge.JobFile;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Loops;
using FlameEdge.Parameters.Tensors;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.Loops;

/// <summary>What the tool does with the file of a job with an own loop, without the user's program.</summary>
public sealed class OwnJobFileTests : Tool
{
    private const string Job = """
        job: own
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: top }]
          channels: [{ name: up, pair: [trainer, top] }]
        datasets: [{ name: a, format: own, path: a.db }]
        model:
          kind: own
          trainer: mine
          path: first.safetensors
          settings: { flag: True, rate: .5, small: 1e-3, count: 3, code: 007, text: "1", none: ~ }
        """;

    private readonly string _job;

    public OwnJobFileTests()
    {
        _job = Write("job.yaml", Job);
        Write("a.db", "FlameEdge never reads this");
        new ArrayWeights(new Dictionary<string, float[]> { ["w"] = new float[1000] }).Save(Path.Combine(Folder, "first.safetensors"));
    }

    [Fact]
    public async Task A_job_is_validated_and_planned_without_its_trainer()
    {
        var validated = await RunAsync("job", "validate", _job);
        var planned = await RunAsync("job", "plan", _job, "--format", "json");

        Assert.Equal((0, 0), (validated.Exit, planned.Exit));
        Assert.Contains("not checked: the trainer 'mine'", validated.Error, StringComparison.Ordinal);
        Assert.InRange(JsonElement.Parse(planned.Output).GetProperty("roundBytes").GetInt64(), 16_000, 19_000);
    }

    [Fact]
    public async Task A_job_whose_checkpoint_exceeds_a_message_is_not_valid()
    {
        var header = TensorHeader.Of([new TensorEntry("w", TensorType.Float32, [93_000_000])]);
        await using (var file = File.Create(Path.Combine(Folder, "first.safetensors")))
        {
            await file.WriteAsync(header.ToBytes(), TestContext.Current.CancellationToken);
            file.SetLength(file.Length + header.DataBytes);
        }

        var (exit, _, error) = await RunAsync("job", "validate", _job, "--set", "optimizer=fedadam");

        Assert.Equal(ExitCode.BadData, exit);
        Assert.Contains("a checkpoint with fedadam has 1116 MB", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("optimizer=scaffold", "scaffold needs gradients")]
    [InlineData("optimizer=feddyn", "feddyn needs gradients")]
    [InlineData("optimizer={ kind: fedgft, feature: 0 }", "fedgft needs gradients")]
    [InlineData("canoe={ batches: 5 }", "canoe needs gradients")]
    [InlineData("sampler=fedbalancer", "sampler needs rows")]
    [InlineData("topology.channels.up.selector={ kind: oort, count: 1 }", "oort needs rows")]
    [InlineData("personal={ kind: ditto }", "personal needs rows")]
    [InlineData("evaluation=a", "evaluation needs rows")]
    [InlineData("datasets.a.holdOut=20%", "holdOut needs rows")]
    [InlineData("datasets.a.partition={ kind: iid, parts: 2 }", "partition needs rows")]
    [InlineData("datasets.a.standardize=pooled", "standardize needs rows")]
    [InlineData("datasets=[{ name: a, onBoard: scans, holdOut: 20% }]", "holdOut needs rows")]
    [InlineData("datasets.a.format=csv", "write format: own")]
    [InlineData("predict=number", "predict never reaches")]
    [InlineData("model.trainLast=1", "trainLast never reaches")]
    [InlineData("training.momentum=0.5", "momentum never reaches")]
    [InlineData("training.runtime=onnx", "runtime never reaches")]
    [InlineData("topology.roles.trainer.settings={ steps: 3 }", "steps never reaches")]
    [InlineData("model.trainer=python3 train.py", "a job cannot give a command")]
    [InlineData("model.settings={ layers: [1, 2] }", "settings.layers is a list")]
    [InlineData("model={ kind: own }", "trainer is missing")]
    [InlineData("model={ kind: softmax, trainer: mine }", "trainer belongs to kind: own")]
    [InlineData("model={ kind: softmax }", "format: own belongs to model: { kind: own }")]
    public async Task What_cannot_work_is_refused_with_its_key(string set, string reason)
    {
        var (exit, _, error) = await RunAsync("job", "validate", _job, "--set", set);

        Assert.Equal(ExitCode.BadJob, exit);
        Assert.Contains(reason, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(ExitCode.BadData, "is not a safetensors file", "job", "validate", "--set", "model.path=a.db")]
    [InlineData(ExitCode.BadData, "freeze names 'v'", "job", "validate", "--set", "model.freeze=v")]
    [InlineData(ExitCode.BadData, "b.db does not exist", "job", "validate", "--set", "datasets.a.path=b.db")]
    [InlineData(ExitCode.BadJob, "(did you mean 'mina'?); give its command, such as --trainer", "run", "--trainer", "mina=true")]
    [InlineData(ExitCode.BadJob, "--trainer 'python3 train.py' needs a name", "run", "--trainer", "python3 train.py")]
    [InlineData(ExitCode.BadJob, "has no ONNX form", "model", "export", "--output", "a.onnx")]
    [InlineData(ExitCode.BadJob, "gets no data that comes with a job", "job", "submit", "--with-data", "--broker", "mqtt://127.0.0.1:1")]
    [InlineData(
        ExitCode.BadJob,
        "flameedge.save",
        "job",
        "submit",
        "--set",
        "model={ kind: own, trainer: a }",
        "--broker",
        "mqtt://127.0.0.1:1"
    )]
    public async Task A_fault_is_named_before_anything_starts(int code, string reason, params string[] words)
    {
        var (exit, _, error) = await RunAsync([.. words, _job]);

        Assert.True(code == exit && error.Contains(reason, StringComparison.Ordinal), $"{exit}: {error}");
    }

    [Fact]
    public async Task Settings_keep_their_types_from_a_file_from_the_command_line_and_on_their_way_to_agents()
    {
        const string wanted = """{"flag":true,"rate":5.0e-1,"small":1e-3,"count":3,"code":"007","text":"1","none":null,"more":4}""";
        var sent = Write("sent.json", (await RunAsync("job", "json", _job, "--set", "model.settings.more=4")).Output);

        Assert.Equal(wanted, Read(_job, "model.settings.more=4").Job.Model?.Settings);
        Assert.Equal(wanted, Read(sent).Job.Model?.Settings);
    }

    [Fact]
    public async Task Settings_have_a_limit()
    {
        var (exit, _, error) = await RunAsync("job", "validate", _job, "--set", $"model.settings.text={new string('a', 4096)}");

        Assert.Equal(ExitCode.BadJob, exit);
        Assert.Contains("settings have more than 4096 bytes", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("model.trainer=other")]
    [InlineData("model.settings.count=4")]
    public void A_run_is_not_resumed_with_another_trainer_or_other_settings(string set) =>
        Assert.NotEqual(JobFingerprint.Of(Read(_job)), JobFingerprint.Of(Read(_job, set)));

    [Fact]
    public void A_programs_format_named_own_still_serves_other_kinds_of_model()
    {
        var kinds = new KindCatalog().AddDatasetFormat("own", static _ => new Dataset("a", [1], 2, new float[1], new int[1]));

        var reading = new JobSource(YamlSpecReader.Read, kinds).Read(_job, ["model={ kind: softmax }"], StandardRoles.Catalog().Names);

        Assert.NotNull(reading.Plan?.Job.Datasets[new("a")].Source?.Own?.Create);
    }

    private static JobPlan Read(string path, params string[] sets) =>
        Assert.IsType<JobPlan>(new JobSource(YamlSpecReader.Read).Read(path, sets, programs: null).Plan);
}
