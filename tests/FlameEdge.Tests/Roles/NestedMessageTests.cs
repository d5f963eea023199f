using System.Text;
using System.Text.Json.Serialization;
using FlameEdge.Channels.Forms;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets.Messages;

namespace FlameEdge.Tests.Roles;

/// <summary>The types within a message, by reflection and with the generated code of a native build.</summary>
public sealed partial class NestedMessageTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_type_that_would_lose_values_is_refused(bool isGenerated)
    {
        var forms = FormsOf(isGenerated);

        AssertRefused(forms.Of<WithBag>, "Bag cannot be in a message: a receiver cannot set Items.");
        AssertRefused(forms.Of<WithCounters>, "Counter cannot be in a message: a receiver cannot set Count.");
        AssertRefused(forms.Of<WithKept>, "Kept cannot be in a message: it keeps its values in private fields");
        AssertRefused(forms.Of<Kept>, "Kept cannot be a message: it keeps its values in private fields");
        AssertRefused(forms.Of<WithStack>, "Stack cannot be in a message: it would arrive in reverse order");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_derived_object_is_refused(bool isGenerated)
    {
        var form = FormsOf(isGenerated).Of<WithTools>();

        var error = Assert.Throws<ArgumentException>(() => form.Write(new WithTools([new Tool("a"), new Punch("b", 1)])));

        Assert.Contains("a Punch would lose fields as a Tool", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Each_field_is_needed_unless_it_is_optional_or_computed(bool isGenerated)
    {
        const string Json = """{"gauge":{"note":null,"scale":2,"id":1,"limit":0,"unit":"K"},"spot":{"x":3}}""";
        var form = FormsOf(isGenerated).Of<WithGauge>();
        var message = new WithGauge(new(1, null) { Unit = "K" }, new(3));

        Assert.Equal(Json, Encoding.UTF8.GetString(form.Write(message).Span));
        Assert.Equal(message, Without("\"note\":null,\"scale\":2,"));
        Assert.All(["\"id\":1,", "\"limit\":0,", ",\"unit\":\"K\"", "\"x\":3"], part =>
            Assert.Throws<PayloadException>(() => Without(part))
        );

        object Without(string part) => form.Read(Encoding.UTF8.GetBytes(Json.Replace(part, "", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_message_without_any_value_travels()
    {
        var form = FormsOf(isGenerated: false).Of<Ping>();

        Assert.Equal(new Ping(), form.Read(form.Write(new Ping())));
    }

    private static MessageForms FormsOf(bool isGenerated) => new(isGenerated ? [NestedJson.Default] : []);

    private static void AssertRefused(Func<MessageForm> form, string reason) =>
        Assert.StartsWith(reason, Assert.Throws<NotSupportedException>(form).Message, StringComparison.Ordinal);

    internal sealed class Bag
    {
        public List<int> Items { get; } = [];
    }

    internal sealed class Counter
    {
        public int Count { get; private set; }
    }

    internal sealed class Kept
    {
        private readonly List<int> _values = [];

        public IReadOnlyList<int> Values => _values;
    }

    internal record Tool(string Name);

    internal sealed record Punch(string Name, int Size) : Tool(Name);

    internal sealed record Gauge(int Id, string? Note, int Scale = 2)
    {
        public int Id { get; } = Id;

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public double Limit { get; set; }

        public string Unit { get; init; } = "";

        [JsonIgnore]
        public int Local { get; private set; }

        public bool IsSet => Limit > 0;
    }

    internal record struct Spot(int X);

    internal sealed record Ping;

    internal sealed record WithBag(Bag Bag);

    internal sealed record WithCounters(Dictionary<string, Counter[]> Counters);

    internal sealed record WithKept(Kept Kept);

    internal sealed record WithStack(Stack<int> Stack);

    internal sealed record WithTools(Tool[] Tools);

    internal sealed record WithGauge(Gauge Gauge, Spot? Spot);

    [JsonSerializable(typeof(WithBag))]
    [JsonSerializable(typeof(WithCounters))]
    [JsonSerializable(typeof(WithKept))]
    [JsonSerializable(typeof(WithStack))]
    [JsonSerializable(typeof(WithTools))]
    [JsonSerializable(typeof(WithGauge))]
    internal sealed partial class NestedJson : JsonSerializerContext;
}
