using FlameEdge.Mqtt.Connecting;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>When a lost connection is tried again.</summary>
public sealed class ReconnectPolicyTests
{
    private const int Seeds = 500;

    private static readonly TimeSpan s_long = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_short = TimeSpan.FromSeconds(1.9);

    [Fact]
    public void The_first_attempt_comes_within_a_second_however_the_connection_ended()
    {
        AssertWithin(0, 1, policy => policy.AfterLoss(LossKind.Broker, s_long));
        AssertWithin(0, 1, policy => policy.AfterLoss(LossKind.Line, s_short));
    }

    [Fact]
    public void After_a_cut_of_2_s_every_client_is_back_within_1_5_s() =>
        Assert.All(Enumerable.Range(0, Seeds), seed => Assert.InRange(AttemptsOf(Default(seed), outage: 2)[^1], 2, 3.5));

    [Fact]
    public void Further_attempts_come_every_6_to_12_s_however_long_the_outage_lasts() => AssertWithin(6, 12, policy =>
        {
            policy.AfterLoss(LossKind.Broker, s_long);
            for (var attempt = 0; attempt < 100; attempt++)
            {
                policy.AfterFailure();
            }

            return policy.AfterFailure();
        });

    [Theory]
    [InlineData(2, 0, 1)]
    [InlineData(3, 6, 12)]
    [InlineData(4, 12, 24)]
    [InlineData(5, 24, 48)]
    [InlineData(6, 30, 60)]
    [InlineData(1000, 30, 60)]
    public void Connections_that_end_within_2_s_double_the_pause_up_to_a_minute(int losses, double least, double most) =>
        AssertWithin(least, most, policy =>
        {
            for (var loss = 1; loss < losses; loss++)
            {
                policy.AfterLoss(LossKind.Line, s_short);
            }

            return policy.AfterLoss(LossKind.Line, s_short);
        });

    [Theory]
    [InlineData(1, true, 6, 12)]
    [InlineData(2, true, 12, 24)]
    [InlineData(3, true, 24, 48)]
    [InlineData(100, true, 30, 60)]
    [InlineData(100, false, 6, 12)]
    public void Refusals_double_the_pause_up_to_a_minute_until_an_outage(int attempts, bool isLastRefused, double least, double most) =>
        AssertWithin(least, most, policy =>
        {
            for (var attempt = 1; attempt < attempts; attempt++)
            {
                policy.AfterFailure(isRefused: true);
            }

            return policy.AfterFailure(isLastRefused);
        });

    [Fact]
    public void A_connection_that_lasted_2_s_forgets_earlier_losses() => AssertWithin(0, 1, policy =>
        {
            policy.AfterLoss(LossKind.Broker, s_short);
            policy.AfterLoss(LossKind.Broker, s_short);
            return policy.AfterLoss(LossKind.Broker, ReconnectPolicy.Proved);
        });

    [Fact]
    public void A_client_whose_name_was_taken_waits_30_to_60_s() =>
        AssertWithin(30, 60, policy => policy.AfterLoss(LossKind.NameTaken, s_long));

    [Fact]
    public void Figures_that_the_user_sets_hold_for_every_pause()
    {
        var policy = new ReconnectPolicy(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(5), isSet: true, new Random(1));

        Assert.InRange(policy.AfterLoss(LossKind.Broker, s_long).TotalSeconds, 0.5, 1);
        Assert.InRange(policy.AfterFailure().TotalSeconds, 1, 2);
        Assert.InRange(policy.AfterFailure().TotalSeconds, 2, 4);
        Assert.InRange(policy.AfterFailure().TotalSeconds, 2.5, 5);
        Assert.Equal(5, policy.AfterLoss(LossKind.NameTaken, s_long).TotalSeconds);
    }

    [Theory]
    [InlineData(0.05)]
    [InlineData(1)]
    [InlineData(10)]
    [InlineData(60)]
    [InlineData(600)]
    public void A_thousand_connections_are_back_within_15_s_of_the_brokers_return_and_slow_down_to_200_connects_a_second(double outage)
    {
        List<double> attempts = [],
            returns = [];
        var seeds = new Random(1);
        for (var client = 0; client < 1000; client++)
        {
            attempts.AddRange(AttemptsOf(Default(seeds.Next()), outage));
            returns.Add(attempts[^1]);
        }

        Assert.InRange(returns.Max() - outage, 0, 15);
        Assert.All(attempts.CountBy(Math.Floor), second => Assert.InRange(second.Value, 1, second.Key < 7 ? 1200 : 200));
    }

    [Fact]
    public void In_a_cluster_two_passes_are_quick_and_only_a_connection_that_lasts_allows_further_ones()
    {
        var policy = new MqttOptions { OtherBrokers = [new("mqtt://b"), new("mqtt://c")] }.NewReconnectPolicy();
        var quick = TimeSpan.FromSeconds(1);

        TimeSpan[] pauses = [policy.AfterLoss(LossKind.Broker, s_long), .. Enumerable.Range(0, 6).Select(_ => policy.AfterFailure())];

        Assert.Equal([true, true, true, true, true, true, false], pauses.Select(pause => pause <= quick));
        policy.AfterLoss(LossKind.Broker, s_short);
        policy.AfterLoss(LossKind.Broker, s_short);
        Assert.True(policy.AfterLoss(LossKind.Broker, s_short) > quick);
        Assert.True(policy.AfterLoss(LossKind.NameTaken, s_long) > quick);
        Assert.True(policy.AfterLoss(LossKind.Broker, s_long) <= quick);
    }

    private static List<double> AttemptsOf(ReconnectPolicy policy, double outage)
    {
        List<double> attempts = [policy.AfterLoss(LossKind.Broker, s_long).TotalSeconds];
        while (attempts[^1] < outage)
        {
            attempts.Add(attempts[^1] + policy.AfterFailure().TotalSeconds);
        }

        return attempts;
    }

    private static ReconnectPolicy Default(int seed) =>
        new(TimeSpan.FromMilliseconds(200), TimeSpan.FromSeconds(10), isSet: false, new Random(seed));

    /// <summary>Every pause is within the range, and together they fill it.</summary>
    private static void AssertWithin(double least, double most, Func<ReconnectPolicy, TimeSpan> pause)
    {
        var pauses = Enumerable.Range(0, Seeds).Select(seed => pause(Default(seed)).TotalSeconds).ToList();
        var margin = (most - least) / 20;
        Assert.InRange(pauses.Min(), least, least + margin);
        Assert.InRange(pauses.Max(), most - margin, most);
    }
}
