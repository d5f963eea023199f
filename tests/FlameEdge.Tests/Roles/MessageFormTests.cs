using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Channels.Forms;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets.Messages;

namespace FlameEdge.Tests.Roles;

/// <summary>Messages as JSON. The expected texts are written by hand.</summary>
public sealed partial class MessageFormTests
{
    private const string Whole = """{"name":"a","state":"Worn","tags":["x"],"note":null,"limit":5,"count":2}""";

    private readonly MessageForms _forms = new([]);

    internal enum Condition
    {
        Good,
        Worn,
    }

    [Fact]
    public void A_record_is_an_object_with_its_stored_properties() =>
        Assert.Equal(Whole, Text(_forms.Of<Report>(), new Report("a", Condition.Worn, 2, ["x"], null)));

    [Fact]
    public void Optional_fields_may_be_missing_and_unknown_ones_are_ignored()
    {
        var report = (Report)Read<Report>("""{"name":"a","state":"Good","count":2,"tags":[],"newer":1}""");

        Assert.Equal(new("a", Condition.Good, 2, report.Tags, null, 5), report);
    }

    [Theory]
    [InlineData("\"name\":\"a\",", "", "'name' is missing")]
    [InlineData(",\"count\":2", "", "'count' is missing")]
    [InlineData("\"a\"", "null", "'name' is null")]
    [InlineData("\"a\"", "1", "'name' is no valid String")]
    [InlineData("\"a\"", "\"\\ud800\"", "'name' is no valid String")]
    [InlineData("2", "null", "'count' is null")]
    [InlineData("2", "\"2\"", "'count' is no valid Int32")]
    [InlineData("2", "2.5", "'count' is no valid Int32")]
    [InlineData("2", "3000000000", "'count' is no valid Int32")]
    [InlineData("2", "-1", "the type rejects its values with ArgumentException")]
    [InlineData("\"Worn\"", "\"Broken\"", "'state' is no valid Condition")]
    [InlineData("\"Worn\"", "\"7\"", "'state' is no valid Condition")]
    [InlineData("\"Worn\"", "1", "'state' is no valid Condition")]
    [InlineData("\"x\"", "null", "'tags' contains null")]
    [InlineData("\"note\"", "\"name\"", "it is no valid JSON")]
    [InlineData("\"note\"", "\"\\ud800\"", "it is no valid JSON")]
    [InlineData("}", "", "it is no valid JSON")]
    [InlineData(Whole, "[]", "it is no JSON object")]
    public void A_message_that_does_not_fit_has_a_reason(string part, string other, string reason) =>
        Assert.Equal(
            reason,
            Assert.Throws<PayloadException>(() => Read<Report>(Whole.Replace(part, other, StringComparison.Ordinal))).Message
        );

    [Fact]
    public void Any_changed_byte_gives_a_message_or_a_reason()
    {
        var form = _forms.Of<Report>();
        var outcomes = new HashSet<Type?>();
        foreach (
            var (place, value) in Enumerable.Range(0, Whole.Length).SelectMany(_ => "\0\"\\1{[,n\u00ff", (place, value) => (place, value))
        )
        {
            var bytes = Encoding.UTF8.GetBytes(Whole);
            bytes[place] = (byte)value;
            outcomes.Add(Record.Exception(() => form.Read(bytes))?.GetType());
        }

        Assert.Equal([null, typeof(PayloadException)], outcomes.OrderBy(static type => type is not null));
    }

    [Fact]
    public void A_struct_with_fields_and_setters_travels_without_reflection_for_its_values()
    {
        var form = new MessageForm(typeof(Sample), new() { TypeInfoResolver = FieldJson.Default });
        var sample = new Sample { At = TimeSpan.FromSeconds(90), Level = 0.1f };

        Assert.Equal("""{"t":"00:01:30","level":0.1}""", Text(form, sample));
        Assert.Equal(sample, form.Read(form.Write(sample)));
    }

    [Fact]
    public void A_number_need_not_be_finite()
    {
        var form = _forms.Of<Sample>();

        Assert.Equal(float.NaN, ((Sample)form.Read(form.Write(new Sample { Level = float.NaN }))).Level);
    }

    [Fact]
    public void A_nested_record_is_checked_too_and_needs_generated_code_only_without_reflection()
    {
        const string Json = """{"parts":[{"level":3}]}""";
        var native = new JsonSerializerOptions { TypeInfoResolver = FieldJson.Default };

        foreach (var form in (MessageForm[])[_forms.Of<Machine>(), _forms.With(OwnJson.Default).Of<Machine>()])
        {
            Assert.Equal(Json, Text(form, new Machine([new(3)])));
            Assert.Equal([new(3)], ((Machine)form.Read(Encoding.UTF8.GetBytes(Json))).Parts);
            Assert.Throws<PayloadException>(() => form.Read("""{"parts":[{}]}"""u8.ToArray()));
        }

        var error = Assert.Throws<NotSupportedException>(() => new MessageForm(typeof(Machine), native));
        Assert.Contains("AddMessageTypes", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_sender_learns_at_once_what_would_not_arrive()
    {
        var report = new Report("a", Condition.Good, 1, [], null);

        Assert.Throws<ArgumentException>(() => _forms.Of<Report>().Write(report with { Name = null! })); // The fault under test.
        Assert.Throws<ArgumentException>(() => _forms.Of<Report>().Write(report with { State = (Condition)9 }));
        Assert.Throws<ArgumentException>(() => _forms.Of<Report>().Write(new LongReport()));
        Assert.Throws<NotSupportedException>(_forms.Of<string>);
        Assert.Throws<NotSupportedException>(_forms.Of<Wear[]>);
        Assert.Throws<NotSupportedException>(_forms.Of<(int, int)>);
        Assert.Throws<NotSupportedException>(_forms.Of<Counter>);
    }

    private static string Text(MessageForm form, object message) => Encoding.UTF8.GetString(form.Write(message).Span);

    private object Read<T>(string json) => _forms.Of<T>().Read(Encoding.UTF8.GetBytes(json));

    internal record Report(string Name, Condition State, int Count, string[] Tags, string? Note, int Limit = 5)
    {
        public int Count { get; } = Count >= 0 ? Count : throw new ArgumentException("It is negative", nameof(Count));

        public bool IsOver => Count > Limit;
    }

    internal sealed record LongReport() : Report("a", Condition.Good, 1, [], null);

    internal sealed record Machine(List<Wear> Parts);

    internal sealed class Counter
    {
        public int Count { get; private set; }
    }

    [JsonSerializable(typeof(Machine))]
    internal sealed partial class OwnJson : JsonSerializerContext;

    internal record struct Sample
    {
        public float Level;

        [JsonPropertyName("t")]
        public TimeSpan? At { get; init; }

        [JsonIgnore]
        public string Secret { get; set; }
    }
}
