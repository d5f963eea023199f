using System.Text;
using System.Text.Json;
using FlameEdge.Models;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Testing;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Tests.Telemetry.Media;

public sealed class MediaPayloadTests
{
    [Theory]
    [InlineData("images")]
    [InlineData("wav")]
    public void Each_wrapping_gives_the_rows_of_the_bare_file(string format)
    {
        var file = FileOf(format);
        var base64 = Convert.ToBase64String(file);
        var played = new PlayedMedia(format);
        string[] texts =
        [
            base64 + "\n",
            Convert.ToBase64String(file, Base64FormattingOptions.InsertLineBreaks),
            $"data:some/type;base64,{base64}",
            $$$"""{"id":"a","shot":{"data":"{{{base64}}}"}}""",
            $$"""{"data":"{{JsonEncodedText.Encode($"data:some/type;base64,{base64}")}}"}""",
            $$"""{"data":"{{base64.Replace("/", @"\/", StringComparison.Ordinal)}}"}""",
        ];

        var bare = played.Send(file).Select(static row => row.Features).ToList();

        Assert.Equal(format == "wav" ? 3 : 1, bare.Count);
        Assert.All(texts, text => Assert.Equal(bare, played.Send(text).Select(static row => row.Features)));
        Assert.Empty(played.Log);
    }

    [Fact]
    public void Fields_of_the_message_name_the_picture_the_label_and_the_device()
    {
        var played = new PlayedMedia("images", "'fields':['b'],'deviceField':'camera','label':{'field':'state'}");
        var (first, second) = (Convert.ToBase64String(PlayedMedia.Picture(1)), Convert.ToBase64String(PlayedMedia.Picture(2)));

        var row = Assert.Single(played.Send($$"""{"camera":"north","state":"worn","a":"{{first}}","b":"{{second}}"}"""));

        Assert.Equal(1, row.Label);
        Assert.Equal(new PlayedMedia("images").Send(second)[0].Features, row.Features);
        Assert.Empty(played.Send($$"""{"state":"worn","b":"{{second}}"}"""));
    }

    [Theory]
    [InlineData(60, 1_000_000)]
    [InlineData(8193, 8)]
    [InlineData(4000, 3000)]
    public void A_picture_beyond_a_limit_is_refused_by_its_header(int width, int height)
    {
        var played = new PlayedMedia("images");
        var header = PictureBytes.Png(width, height, colourType: 2, bits: 8, [("IDAT", [])]);
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.Empty(played.Send(header));

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1 << 20);
        Assert.Contains(
            $"it has {width} x {height} pixels, and at most 9000000 are read",
            Assert.Single(played.Log),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("images", "clip", "it is no JPEG, PNG, BMP or TIFF file; set 'format' to wav")]
    [InlineData("images", "number", "it is no JPEG, PNG, BMP or TIFF file")]
    [InlineData("images", "object", "no field holds a JPEG")]
    [InlineData("images", "cut base64", "its base64 is damaged or cut off")]
    [InlineData("images", "cut JSON", "its JSON is damaged or cut off")]
    [InlineData("images", "large", "it is larger than 18 MiB")]
    [InlineData("images", "scans", "it has more than 64 scans")]
    [InlineData("wav", "short", "it is shorter than a window of 1024 samples")]
    [InlineData("wav", "cut clip", "it is shorter than its header announces")]
    [InlineData("wav", "other rate", "it has 16000 samples a second, and 'rateHz' is 8000")]
    public void A_bad_message_costs_only_itself_and_its_bytes_reach_no_log(string format, string fault, string why)
    {
        var played = new PlayedMedia(format, (format == "wav" ? "'rateHz':8000," : "") + "'label':{'topic':'l','otherwise':'ok'}");
        var base64 = Convert.ToBase64String(FileOf(format));
        byte[] message = fault switch
        {
            "clip" => PlayedMedia.Clip(1),
            "number" => [.. "21.5"u8],
            "object" => [.. """{"oil":21.5}"""u8],
            "cut base64" => Encoding.UTF8.GetBytes(base64[..101]),
            "cut JSON" => Encoding.UTF8.GetBytes($"{{\"a\":\"{base64}"),
            "large" => [.. PlayedMedia.Picture(1), .. new byte[18 << 20]],
            "scans" =>
            [
                .. PictureBytes.Jpeg([
                    [10],
                ]),
                .. Enumerable.Repeat<byte[]>([0xFF, 0xDA], 64).SelectMany(static marker => marker),
            ],
            "short" => PlayedMedia.Clip(1, frames: 1000),
            "cut clip" => PlayedMedia.Clip(1)[..5000],
            _ => PlayedMedia.Clip(1, rateHz: 16_000),
        };

        Assert.Empty(played.Send(message));

        Assert.NotEmpty(played.Send(FileOf(format)));
        Assert.Equal(1, played.Intake.Drops.ByReason["malformed"]);
        Assert.Contains(why, Assert.Single(played.Log), StringComparison.Ordinal);
        Assert.DoesNotContain(base64[..8], played.Log[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("images")]
    [InlineData("wav")]
    public void Changed_bytes_give_rows_or_a_counted_refusal(string format)
    {
        var played = new PlayedMedia(
            format,
            (format == "wav" ? "'window':{'samples':32}," : "") + "'label':{'topic':'l','otherwise':'ok'}"
        );
        byte[][] files =
            format == "wav"
                ? [PlayedMedia.Clip(1, frames: 40)]
                :
                [
                    PlayedMedia.Picture(1, 2, 2),
                    PictureBytes.Jpeg([
                        [10, 200],
                    ]),
                    PictureBytes.Bmp(1, 2),
                    PictureBytes.Tiff([1, 2]),
                ];
        byte[][] seeds = [.. files, Encoding.UTF8.GetBytes($$"""{"a":["{{Convert.ToBase64String(files[0])}}"]}""")];
        var random = new PortableRandom(85);
        var read = 0;

        for (var turn = 0; turn < 500; turn++)
        {
            var message = seeds[turn % seeds.Length].ToArray();
            message[random.Below(message.Length)] = (byte)random.Below(256);
            read += Math.Min(1, played.Send(message).Count);
        }

        Assert.Equal(["malformed"], played.Intake.Drops.ByReason.Keys);
        Assert.Equal(500, read + played.Intake.Drops.ByReason["malformed"]);
    }

    [Theory]
    [InlineData("'format':'images','window':{'samples':4}", "window")]
    [InlineData("'format':'images','fields':['a','b']", "fields")]
    [InlineData("'format':'images','size':[1,2,3]", "size")]
    [InlineData("'format':'images','size':5000", "size")]
    [InlineData("'format':'images','label':{'field':'weight'}", "classes")]
    [InlineData("'format':'wav','features':'samples'", "features")]
    [InlineData("'format':'wav','window':{'seconds':1}", "window.seconds")]
    [InlineData("'format':'wav','window':{'step':2000}", "window.step")]
    [InlineData("'format':'wav','timeField':'t'", "timeField")]
    [InlineData("'fields':['x'],'window':{'samples':4},'bits':10", "bits")]
    public void A_key_that_does_not_fit_the_format_is_refused(string keys, string key) =>
        Assert.Equal($"telemetry[0].{key}", Assert.Single(PlayedMedia.Read(keys).Refused).Key);

    [Theory]
    [InlineData("images")]
    [InlineData("wav")]
    public void Settings_from_code_survive_their_JSON(string format)
    {
        var settings = new FlameEdge.Models.Telemetry.TelemetrySettings
        {
            Name = "parts",
            Filter = "line",
            Format = format,
        };
        var json = JsonSerializer.Serialize(settings, FlameEdge.Models.Telemetry.TelemetryJson.Default.TelemetrySettings);

        var read = FlameEdge.Models.Telemetry.TelemetryReading.Read(Encoding.UTF8.GetBytes($"[{json}]"));

        Assert.Empty(read.Refused);
        Assert.Equal(format == "wav" ? (2 * 39) + 1 : 232 + 3, read.Sources[0].Media?.Names.Count());
    }

    [Theory]
    [InlineData("images", "a picture")]
    [InlineData("wav", "a sound clip")]
    public void A_dataset_of_numbers_names_the_format_that_reads_the_file(string format, string what)
    {
        List<string> log = [];
        var intake = new TelemetryIntake(PlayedMedia.Read("'fields':['x'],'window':{'samples':4}").Sources[0], new TestClock(), log.Add);

        intake.Take(new("line", FileOf(format)));

        Assert.Contains($"a message is {what}, but 'format' is json; set 'format' to {format}", log[0], StringComparison.Ordinal);
    }

    [Fact]
    public void The_search_names_such_topics_by_their_first_bytes_and_keeps_none_of_them()
    {
        var survey = new TopicSurvey("flameedge");

        // No decoder could read these.
        survey.Add(new("frigate/bay/person/snapshot", (byte[])[0xFF, 0xD8, 0xFF, .. new byte[100_000]]), 0);
        survey.Add(new("hall/clip", Encoding.UTF8.GetBytes(Convert.ToBase64String(PlayedMedia.Clip(1))[..40])), 0);
        survey.Add(new("hall/state", "BMW 320 is in the hall"u8.ToArray()), 0);
        var (topics, skipped, _) = survey.Read();

        Assert.Equal("hall/state", Assert.Single(topics).Name);
        Assert.Equal([new("frigate/bay/person/snapshot", "pictures"), new LeftOut("hall/clip", "sound")], skipped);
        Assert.EndsWith(
            """{ "name": "microphones", "filter": "hall/clip", "format": "wav" }""",
            survey.Media[1].Advice,
            StringComparison.Ordinal
        );
    }

    private static byte[] FileOf(string format) => format == "wav" ? PlayedMedia.Clip(1) : PlayedMedia.Picture(1);
}
