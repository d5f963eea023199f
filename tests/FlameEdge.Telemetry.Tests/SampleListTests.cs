using System.Text;
using CsCheck;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Telemetry;

/// <summary>The level <c>*</c> of a path takes a sample from every item of a list.</summary>
public sealed class SampleListTests
{
    [Theory]
    [InlineData("s.*.1", "{\"s\":[@]}", "[0,@,0]")]
    [InlineData("s.*.a.y", "{\"s\":[@]}", "{\"a\":{\"x\":0,\"y\":@}}")]
    [InlineData("*.2", "[@]", "[0,0,@]")]
    [InlineData("*", "[@]", "@")]
    public void Written_samples_come_back(string field, string message, string item) =>
        Gen
            .Int.Array[1, 40]
            .Seeded()
            .Sample(numbers =>
            {
                var list = string.Join(',', numbers.Select(number => item.Replace("@", $"{number}", StringComparison.Ordinal)));

                var read = new PlayedReader(new() { Fields = [field] }).Read(message.Replace("@", list, StringComparison.Ordinal));

                Assert.Equal(numbers.Select(static number => (double)number), Assert.Single(read).Fields[0]);
            });

    [Fact]
    public void An_item_without_a_good_value_is_a_missing_sample() =>
        Assert.Equal(["NaN,1,NaN,NaN"], new PlayedReader(new() { Fields = ["s.*.x"] }).Show("""{"s":[{},{"x":1},7,{"x":2,"q":false}]}"""));

    [Fact]
    public void Any_list_gives_a_sample_for_each_item_or_a_fault() =>
        Gen.OneOf<string>("1", "null", "[]", "[1,2,3]", "[[1],{},\"a\"]", "{\"x\":1e999}", "{\"x\":2}", "{\"x\":[1]}", "{}", "\"a\"")
            .Array[0, 40]
            .Seeded()
            .Sample(items =>
            {
                var message = $"{{\"s\":[{string.Join(',', items)}]}}";
                var reader = new PlayedReader(new() { Fields = ["s.*.x", "s.*.0", "s.*.*", "s.*."] });

                var read = reader.Read(message);

                Assert.True(read is [var only] ? only.Count == items.Length : reader.Last.All.Any());
                Assert.Equal("json", SeenMessage.Of([], Encoding.UTF8.GetBytes(message)).Form);
            });
}
