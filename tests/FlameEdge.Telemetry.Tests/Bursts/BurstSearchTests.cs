using System.Text;
using FlameEdge.Channels;
using FlameEdge.Telemetry.Finding;
using static FlameEdge.Tests.Telemetry.Bursts.BurstSurvey;

namespace FlameEdge.Tests.Telemetry.Bursts;

/// <summary>With the settings that a search proposes, one burst is one window, however it is packed.</summary>
public sealed class BurstSearchTests
{
    private readonly BurstSurvey _survey = new();

    [Theory]
    [InlineData(8192)]
    [InlineData(65_536)]
    public void Three_long_lists_are_one_window(int samples)
    {
        var list = Noise(samples);
        _survey.Pumps(
            (pump, burst, at) => _survey.Send($"p/{pump}/vib", $"{{'ts':{Time(at)},'fs':12800,'x':[{list}],'y':[{list}],'z':[{list}]}}", at)
        );

        AssertBursts("x y z", samples, 12_800);
    }

    [Theory]
    [InlineData("[@]", ",", "{'x':#,'y':#}", "x y")]
    [InlineData("x,y\n@", "\n", "#,#", "x y")]
    [InlineData("{'data':{@}}", ",", "'^':{'x':#,'y':#}", "data.*.x data.*.y")]
    [InlineData("{'data':{@}}", ",", "'^':#", "data.*")]
    public void An_item_or_a_line_for_each_sample_is_one_window(string message, string between, string item, string fields)
    {
        var items = Noise(5000).Split(',').Select((sample, at) => Filled(Filled(item, "#", sample), "^", $"{at + 1}"));
        var text = Filled(message, "@", string.Join(between, items));
        _survey.Pumps((pump, _, at) => _survey.Send($"p/{pump}/vib", text, at));

        AssertBursts(fields, 5000, null);
    }

    [Theory]
    [InlineData("'burst':@,'part':^,'parts':40", "'part':'part','parts':'parts','id':'burst'", 1)]
    [InlineData("'ts':~,'chunkIndex':^,'totalChunks':40", "'part':'chunkIndex','parts':'totalChunks','id':'ts'", 1)]
    [InlineData("'seq':^,'total':40", "'part':'seq','parts':'total'", 3)]
    [InlineData("'packet_no':^", "'part':'packet_no'", 1)]
    [InlineData("'ts':~", "'id':'ts'", 1)]
    [InlineData("'unit':'g'", "", 3)]
    public void Parts_are_joined_and_their_numbers_are_no_measurements(string place, string keys, int bursts)
    {
        _survey.Pumps(
            (pump, burst, at) =>
            {
                for (var part = 0; part < 40; part++)
                {
                    var own = Filled(Filled(Filled(place, "@", $"{burst}"), "^", $"{part}"), "~", Time(at));
                    _survey.Send(
                        $"p/{pump}/vib",
                        $"{{{own},'fs':3200,'x':[{Noise(256, part)}],'y':[{Noise(256, burst)}]}}",
                        at + (part / 100.0)
                    );
                }
            },
            bursts
        );

        Assert.Contains($"'burst':{{{keys}}}", Text(AssertBursts("x y", 40 * 256, 3200, 2 * bursts)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_search_waits_for_a_whole_burst()
    {
        _survey.Send("p/pump-1/vib", $"{{'part':7,'parts':8,'x':[{Noise(256)}]}}", 0.5);

        var proposal = _survey.Propose();

        Assert.Empty(proposal.Datasets);
        Assert.Equal([new("p/pump-1/vib", "no whole burst has come yet")], proposal.LeftOut);
    }

    [Theory]
    [InlineData(0.2, "'seq':^")]
    [InlineData(0.001, "'ts':~")]
    public void A_stream_and_a_backlog_have_no_parts(double pause, string more)
    {
        for (var message = 0; message < 150; message++)
        {
            var own = Filled(Filled(more, "^", $"{message}"), "~", Time(60 * message));
            _survey.Send("p/pump-1/vib", $"{{{own},'x':[{Noise(512, message)}]}}", 2 + (message * pause));
        }

        Assert.Null(SettingsOf(Assert.Single(_survey.Propose().Datasets)).Burst);
    }

    [Fact]
    public void Messages_for_the_axes_of_a_burst_are_not_strung_together()
    {
        _survey.Pumps(
            (pump, burst, at) =>
                "xyz"
                    .ToList()
                    .ForEach(axis => _survey.Send($"p/{pump}/vib", $"{{'ts':{Time(at)},'axis':'{axis}','data':[{Noise(512, axis)}]}}", at))
        );

        Assert.Equal(512, SettingsOf(_survey.Propose().Datasets[0]).Window.Samples);
    }

    [Fact]
    public void Bursts_of_unequal_lengths_and_nearly_equal_rates_are_one_window_each()
    {
        _survey.Pumps((pump, burst, at) => _survey.Send($"p/{pump}/vib", $"{{'fs':{3198 + burst},'x':[{Noise(3000 + (7 * burst))}]}}", at));

        AssertBursts("x", 2048, 3200);
    }

    [Theory]
    [InlineData("'encoding':'int16le','axes':3", "wave.x wave.y wave.z", 1024)]
    [InlineData("'dtype':'>u2','channels':1", "wave", 3072)]
    public void Base64_is_read_if_the_message_names_type_and_axes(string layout, string fields, int samples)
    {
        _survey.Pumps(
            (pump, burst, at) =>
                _survey.Send($"p/{pump}/vib", $"{{{layout},'fs':800,'wave':'{Convert.ToBase64String(Bytes(6144, burst))}'}}", at)
        );

        AssertBursts(fields, samples, 800);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Other_bytes_are_reported_with_settings_that_read_them(bool isBase64)
    {
        _survey.Pumps(
            (pump, burst, at) =>
            {
                var bytes = Bytes(6144, burst);
                var json = $"{{\"sampleRate\":800,\"scale\":0.5,\"temp\":4{burst % 3}.5,\"wave\":\"{Convert.ToBase64String(bytes)}\"}}";
                _survey.Send($"p/{pump}/vib", isBase64 ? Encoding.UTF8.GetBytes(json) : bytes, at);
            }
        );

        var proposal = _survey.Propose();

        Assert.Equal(isBase64 ? ["temp"] : [], proposal.Datasets.SelectMany(static one => SettingsOf(one).Fields));
        Assert.Contains(isBase64 ? "wave" : "p/pump-1/vib", proposal.LeftOut.Select(static one => one.What));
        var keys = Assert.Single(proposal.Doubts).Split("such as ")[1].TrimEnd('.');
        var json = System.Text.Json.Nodes.JsonNode.Parse($$"""{"name":"vib","filter":"p/+/vib","deviceLevel":1,{{keys}}}""")!.AsObject();
        var added = new FoundDataset("vib", json, [], [], null);
        Assert.Equal(6, _survey.Play(added).Windows.Count);
        Assert.Empty(_survey.Propose(SettingsOf(added)).Doubts);
    }

    [Fact]
    public void A_text_that_never_changes_is_not_reported()
    {
        _survey.Pumps(
            (pump, burst, at) => _survey.Send($"p/{pump}", $"{{'temp':{burst % 3},'key':'{Convert.ToBase64String(Bytes(600, 1))}'}}", at)
        );

        Assert.Empty(_survey.Propose().Doubts);
    }

    [Fact]
    public void The_chunks_of_Sensemore_are_one_window()
    {
        _survey.Pumps(
            (pump, burst, at) =>
            {
                var (device, id) = ($"device/CA:B8:31:00:00:1{pump[^1]}", Convert.ToHexStringLower(Bytes(12, burst)));
                var chunks = Bytes(60_000, burst).Chunk(2048).ToList();
                _survey.Send($"prod/gateway/CA:B8:28:00:00:08/{device}/measure/{id}", "1,5,10000", at);
                foreach (var (place, chunk) in chunks.Index())
                {
                    _survey.Send($"prod/{device}/measure/{id}/chunk/{chunks.Count - 1 - place}", chunk, at + (place / 20.0));
                }
            }
        );

        Assert.Contains("'filter':'prod/device/+/measure/+/chunk/+'", Text(AssertBursts("x y z", 10_000, null)), StringComparison.Ordinal);
    }

    [Fact]
    public void The_bursts_of_NCD_are_read_without_their_radio_frames()
    {
        var data = string.Join(
            ',',
            Noise(1000).Split(',').Select(static (sample, at) => $"'{at + 1}':{{'x':{sample},'y':{sample},'z':1}}")
        );
        _survey.Pumps(
            (pump, burst, at) =>
                _survey.Send(
                    "ncd/data",
                    $"{{'nodeId':0,'counter':{burst},'sensor_type':101,'sensor_data':{{'odr':'3200Hz','en_axis':7,'data':{{{data}}}}},"
                        + $"'raw_data':[{string.Join(',', Bytes(6000, burst))}],'addr':'00:13:a2:00:0{pump[^1]}','received':{Time(at)}}}",
                    at
                )
        );

        AssertBursts("sensor_data.data.*.x sensor_data.data.*.y sensor_data.data.*.z", 1000, 3200);
    }

    [Fact]
    public void A_radio_frame_and_the_time_of_arrival_are_no_measurements()
    {
        _survey.Pumps(
            (pump, burst, at) =>
                _survey.Send(
                    $"p/{pump}",
                    $"{{'received':{Time(at)},'rms':2.{burst % 3},'original':{{'data':[{string.Join(',', Bytes(55, burst))}]}}}}",
                    at
                )
        );

        var settings = SettingsOf(Assert.Single(_survey.Propose().Datasets));

        Assert.Equal(["rms"], settings.Fields);
        Assert.Equal("received", settings.TimeField);
    }

    [Theory]
    [InlineData("p/@/measure/#/done", 1, "p/+/measure/+/done")]
    [InlineData("p/@/burst/#", 1, "p/+/burst/+")]
    [InlineData("p/@/#", 5, "p/+/+")]
    public void The_id_of_a_measurement_makes_no_device(string topic, int bursts, string filter)
    {
        _survey.Pumps(
            (pump, burst, at) =>
                _survey.Send(Filled(Filled(topic, "@", pump), "#", $"{new Guid(Bytes(16, burst))}"), $"{{'rms':2.{burst % 3}}}", at),
            bursts
        );

        var dataset = Assert.Single(_survey.Propose().Datasets);

        Assert.Equal(["pump-1", "pump-2"], dataset.Devices);
        Assert.Equal(filter, SettingsOf(dataset).Filter);
        Assert.Empty(_survey.Play(dataset).Log);
        Assert.DoesNotContain(_survey.Survey.Latest(), static message => message.Topic.Contains('+', StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("plant/measurement/#")]
    [InlineData("hall-1/#/data")]
    [InlineData("gw-1/#/data")]
    [InlineData("press-1/sensor/#")]
    public void Slow_devices_with_long_ids_stay_apart(string topic)
    {
        _survey.Pumps(
            (_, burst, at) => _survey.Send(Filled(topic, "#", $"{new Guid(Bytes(16, burst))}"), $"{{'rms':2.{burst},'temp':4}}", at)
        );

        Assert.Equal(6, Assert.Single(_survey.Propose().Datasets).Devices.Count);
    }

    [Theory]
    [InlineData("'fs':3200,'fft'", "", "amplitude")]
    [InlineData("'df':3.125,'magnitudes'", "", "amplitude")]
    [InlineData("'fmax':1600,'psd'", "", "power")]
    [InlineData("'fs':3200,'spectrum'", "-", "decibel")]
    public void A_sensors_own_spectrum_is_read_as_one(string start, string sign, string bins)
    {
        var list = string.Join(',', Enumerable.Range(0, 513).Select(at => $"{sign}{1 + (at % 7)}.5"));
        var axis = string.Join(',', Enumerable.Range(0, 513).Select(static at => 3 * at));
        _survey.Pumps((pump, _, at) => _survey.Send($"p/{pump}/vib", $"{{{start}:[{list}],'freq':[{axis}]}}", at));

        Assert.Equal(bins, SettingsOf(AssertBursts(start.Split('\'')[^2], 513, 3200)).Bins);
    }

    [Theory]
    [InlineData("['x']", 1024, ",'rateHz':3200", "pump-vib", 3200)]
    [InlineData("['x','y']", 4096, ",'rateHz':3200", "pump-vib", 3200)]
    [InlineData("['x','y']", 1024, ",'rateHz':12800", "pump-vib", 3200)]
    [InlineData("['y','x']", 1024, ",'rateHz':3210", "pump", 3210)]
    [InlineData("['y','x']", 1024, "", "pump", 3200)]
    public void A_second_gateway_copies_only_what_keeps_its_axes_bursts_and_rate(
        string fields,
        int samples,
        string rate,
        string name,
        double used
    )
    {
        var model = $"{{'fields':{fields},'window':{{'samples':{samples}}},'features':['mean','std','spectrum']{rate}}}";
        _survey.Others.Add(new(new("first"), "pump", string.Empty, LiveKind.Model), Encoding.UTF8.GetBytes(model.Replace('\'', '"')));
        _survey.Pumps(
            (pump, burst, at) => _survey.Send($"p/{pump}/vib", $"{{'fs':3200,'x':[{Noise(1024)}],'y':[{Noise(1024, burst)}]}}", at)
        );

        Assert.Equal(name, AssertBursts("x y", 1024, used).Name);
    }

    [Fact]
    public void A_search_keeps_little_of_many_large_bursts()
    {
        var bytes = Encoding.UTF8.GetBytes($"{{\"x\":[{Noise(24_000)}]}}");
        for (var message = 0; message < 500; message++)
        {
            _survey.Survey.Add(new($"p/pump-{message % 100}", bytes), 0.6 * message);
        }

        Assert.All(_survey.Survey.Read().Topics, static topic => Assert.Single(topic.Messages));
    }

    private static string Time(double seconds) => $"{Start + (long)(1000 * seconds)}";

    private static string Filled(string text, string place, string value) => text.Replace(place, value, StringComparison.Ordinal);

    private FoundDataset AssertBursts(string fields, int samples, double? rateHz, int windows = 6)
    {
        var dataset = Assert.Single(_survey.Propose().Datasets);
        var settings = SettingsOf(dataset);
        var intake = _survey.Play(dataset);

        Assert.Equal(
            (fields, samples, rateHz),
            (string.Join(' ', settings.Fields.Order(StringComparer.Ordinal)), settings.Window.Samples, settings.RateHz)
        );
        Assert.Contains("spectrum", settings.Features);
        Assert.Equal(string.Empty, string.Concat(intake.Log));
        Assert.Equal((windows, 2), (intake.Windows.Count, intake.Known.Count));
        Assert.Empty(_survey.Propose(settings).Datasets);
        return dataset;
    }
}
