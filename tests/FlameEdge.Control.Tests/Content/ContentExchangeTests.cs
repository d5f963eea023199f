using System.Buffers;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Control.Content;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Content;

[Collection(VirtualClock.Alone)]
public class ContentExchangeTests
{
    private static readonly JobId s_job = new("demo");
    private static readonly AgentId s_controllers = new("controller");
    private static readonly AgentId s_reader = new("reader");
    private static readonly byte[] s_model = Encoding.UTF8.GetBytes("a model");

    private readonly VirtualClock _clock = new();

    private readonly MemoryChannelBackend _backend = new(new MemoryHub());

    [Fact]
    public async Task Who_asks_before_it_is_known_is_answered_as_soon_as_it_is()
    {
        await using var keeper = await OpenAsync(ContentEndpoint.OfController(s_job, s_controllers, [], 1), s_model);
        await using var reader = await OpenAsync(ContentEndpoint.OfAgent(s_job, s_reader, s_controllers, 1), null);

        var fetched = reader.FetchAsync(
            ContentEndpoint.Controller,
            ContentExchange.HashOf(s_model),
            TimeSpan.FromSeconds(4),
            CancellationToken.None
        );
        _clock.Pass(TimeSpan.FromMilliseconds(100));
        Assert.False(fetched.IsCompleted);
        await keeper.Placed!.PlaceAsync(
            new Dictionary<WorkerId, AgentId> { [ContentEndpoint.WorkerOf(s_reader)] = s_reader },
            CancellationToken.None
        );

        Assert.Equal(s_model, await fetched);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task Content_arrives_whole_whether_its_difference_or_all_of_it_travels(bool canDiffer, bool isWrong)
    {
        var known = Encoding.UTF8.GetBytes(new string('r', 1000));
        byte[] content = [.. known, .. s_model];
        var made = new List<string>();
        Func<string, string, byte[]?>? differences = !canDiffer
            ? null
            : (_, asked) =>
            {
                made.Add(asked);
                return ContentDifference.Make(isWrong ? known[1..] : known, content, default, []);
            };
        await using var keeper = await OpenAsync(ContentEndpoint.OfController(s_job, s_controllers, [s_reader], 1), content, differences);
        await using var reader = await OpenAsync(ContentEndpoint.OfAgent(s_job, s_reader, s_controllers, 1), null);

        using var fetched = await reader.FetchAsync(
            ContentEndpoint.Controller,
            ContentExchange.HashOf(content),
            new(ContentExchange.HashOf(known), new(known)),
            TimeSpan.FromSeconds(4),
            CancellationToken.None
        );

        Assert.Equal(content, fetched.Bytes.ToArray());
        Assert.Equal(canDiffer ? [ContentExchange.HashOf(known)] : [], made);
    }

    [Fact]
    public async Task Unknown_content_is_refused_at_once()
    {
        await using var keeper = await OpenAsync(ContentEndpoint.OfController(s_job, s_controllers, [s_reader], 1), null);
        await using var reader = await OpenAsync(ContentEndpoint.OfAgent(s_job, s_reader, s_controllers, 1), null);

        var fetched = reader.FetchAsync(
            ContentEndpoint.Controller,
            ContentExchange.HashOf(s_model),
            TimeSpan.FromSeconds(4),
            CancellationToken.None
        );
        _clock.Pass(TimeSpan.FromSeconds(10));

        Assert.Equal(ChannelFault.Refused, (await Assert.ThrowsAsync<ChannelException>(() => fetched)).Fault);
    }

    [Fact]
    public async Task A_fetch_adds_no_copy_to_the_buffer_of_the_channel()
    {
        var model = new byte[16 << 20];
        await using var keeper = await OpenAsync(ContentEndpoint.OfController(s_job, s_controllers, [s_reader], 1), model);
        await using var reader = await OpenAsync(ContentEndpoint.OfAgent(s_job, s_reader, s_controllers, 1), null);
        var hash = ContentExchange.HashOf(model);
        var before = GC.GetTotalAllocatedBytes(precise: true);

        using var fetched = await reader.FetchAsync(
            ContentEndpoint.Controller,
            hash,
            null,
            TimeSpan.FromSeconds(4),
            CancellationToken.None
        );

        Assert.InRange(GC.GetTotalAllocatedBytes(precise: true) - before, 0, model.Length * 3L / 2);
        Assert.Equal(model.Length, fetched.Bytes.Length);
    }

    [Fact]
    public async Task Simultaneous_fetches_of_the_same_content_all_get_it()
    {
        await using var keeper = await OpenAsync(ContentEndpoint.OfController(s_job, s_controllers, [], 1), s_model);
        await using var reader = await OpenAsync(ContentEndpoint.OfAgent(s_job, s_reader, s_controllers, 1), null);
        var hash = ContentExchange.HashOf(s_model);

        var fetched = Task.WhenAll(
            Enumerable
                .Range(0, 3)
                .Select(_ => reader.FetchAsync(ContentEndpoint.Controller, hash, TimeSpan.FromSeconds(4), CancellationToken.None))
        );
        _clock.Pass(TimeSpan.FromMilliseconds(100));
        await keeper.Placed!.PlaceAsync(
            new Dictionary<WorkerId, AgentId> { [ContentEndpoint.WorkerOf(s_reader)] = s_reader },
            CancellationToken.None
        );

        Assert.All(await fetched, static content => Assert.Equal(s_model, content));
    }

    [Fact]
    public void A_difference_of_an_unknown_kind_gives_no_content() => Assert.Null(ContentDifference.Apply(new(s_model), new byte[] { 99 }));

    private async Task<ContentExchange> OpenAsync(ChannelEndpoint end, byte[]? content, Func<string, string, byte[]?>? differences = null)
    {
        var exchange = new ContentExchange(await _backend.OpenAsync(end, CancellationToken.None), _clock, (_, _) =>
            new(content is null ? null : (ReadOnlyMemory<byte>?)content)
        )
        {
            Differences = differences,
        };
        await exchange.JoinAsync(CancellationToken.None);
        return exchange;
    }
}
