using System.Security.Cryptography;
using System.Text;
using FlameEdge.Channels.Presence;
using FlameEdge.Channels.Transfer;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Direct;

namespace FlameEdge.Mqtt;

/// <summary>Address of the broker, login, and how to connect.</summary>
public sealed class MqttOptions
{
    // Four bytes are enough for the few runs at one broker, and old brokers reject long client ids.
    private const int RunBytes = 4;

    /// <summary>The default of <see cref="KeepAlive"/> in a cluster, in seconds.</summary>
    internal const int ClusterKeepAliveSeconds = 4;

    /// <summary>The default of <see cref="KeepAlive"/> for a single broker, in seconds.</summary>
    internal const int UsualKeepAliveSeconds = 10;

    // A load balancer needs some seconds to notice that a node is gone.
    private const int AttemptsAtBalancer = 10;
    private const int QuickPasses = 2;

    private BrokerProfile? _profile;
    private TimeSpan? _keepAlive;
    private bool _isReconnectSet;

    /// <summary>The name of the configuration section with these options.</summary>
    public const string SectionName = "FlameEdge:Mqtt";

    /// <summary>
    /// Address of the broker: <c>mqtt://host:port</c>, or <c>mqtts://host:port</c> for TLS, with the default ports 1883 and 8883.
    /// <c>ws://host:port/path</c> and <c>wss://host:port/path</c> use WebSockets, with the default ports 80 and 443 and the path
    /// <c>/mqtt</c>.
    /// </summary>
    public Uri Broker { get; set; } = new("mqtt://localhost:1883");

    /// <summary>Addresses of the other nodes of a cluster. The program tries them in turn when its node is unreachable.</summary>
    public IReadOnlyList<Uri> OtherBrokers
    {
        get;
        set => field = value ?? [];
    } = [];

    /// <summary>
    /// True for a cluster. The broker then stores nothing for an offline program, so the program can connect to any node.
    /// </summary>
    /// <remarks>
    /// It is always true with <see cref="OtherBrokers"/>. Set it yourself if the cluster has a single address behind a load balancer.
    /// </remarks>
    public bool IsCluster
    {
        get => field || OtherBrokers.Count > 0;
        set;
    }

    /// <summary>First level of every topic.</summary>
    public string Prefix { get; set; } = "flameedge";

    /// <summary>
    /// The job's name, for a process that runs a single job by itself; null for an agent. The client ids are derived from it, so that
    /// workers with the same names in other jobs or prefixes get different ids.
    /// </summary>
    public string? Job { get; set; }

    /// <summary>
    /// The user name. If it is null and there is a password, the agent's name is used. Without a password, no name is sent then.
    /// </summary>
    public string? User { get; set; }

    /// <summary>The password, for example from user secrets. Null or empty for none. It excludes <see cref="PasswordFile"/>.</summary>
    public string? Password
    {
        get;
        set => field = string.IsNullOrEmpty(value) ? null : value;
    }

    /// <summary>File whose first line is the password.</summary>
    public string? PasswordFile { get; set; }

    /// <summary>PEM file with the authorities that may have issued the broker's certificate; null for those of the system.</summary>
    public string? CaFile { get; set; }

    /// <summary>
    /// PEM file with this agent's certificate. This file, the key and the password can be replaced while the program runs: it connects
    /// again with the new ones.
    /// </summary>
    public string? CertificateFile { get; set; }

    /// <summary>PEM file with the private key of that certificate.</summary>
    public string? KeyFile { get; set; }

    /// <summary>How often the program checks whether the certificate, key or password files have changed.</summary>
    public TimeSpan CredentialsCheck { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Version of MQTT: <c>5</c>, <c>3.1.1</c> or <c>auto</c>. With <c>auto</c>, the program tries 5 and falls back to 3.1.1.
    /// </summary>
    public string Protocol { get; set; } = "auto";

    /// <summary>
    /// File that describes what the broker can do, written by <c>flame-edge broker probe</c>; null for a broker that follows the standard.
    /// </summary>
    public string? BrokerProfile { get; set; }

    /// <summary>The idle time after which the client pings the broker. A broken connection is noticed within twice this time.</summary>
    /// <remarks>The default is 10 s, and 4 s in a cluster.</remarks>
    public TimeSpan KeepAlive
    {
        get => _keepAlive ?? TimeSpan.FromSeconds(IsCluster ? ClusterKeepAliveSeconds : UsualKeepAliveSeconds);
        set => _keepAlive = value;
    }

    /// <summary>Longest time until the broker accepts a connection. Further attempts get up to three times as long.</summary>
    public TimeSpan ConnectTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>Longest time for the first connection, with all attempts.</summary>
    public TimeSpan StartTimeout { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>First pause before a new attempt. It doubles with each attempt, up to <see cref="ReconnectAtMost"/>.</summary>
    public TimeSpan ReconnectAfter
    {
        get;
        set => (field, _isReconnectSet) = (value, true);
    } = TimeSpan.FromMilliseconds(200);

    /// <summary>Longest pause between two attempts.</summary>
    public TimeSpan ReconnectAtMost
    {
        get;
        set => (field, _isReconnectSet) = (value, true);
    } = TimeSpan.FromSeconds(10);

    /// <summary>How long the broker keeps messages for an offline agent. A cluster keeps none.</summary>
    public TimeSpan SessionExpiry { get; set; } = TimeSpan.FromHours(1);

    /// <summary>True for an agent of a fleet: the broker publishes the state <c>lost</c> if its connection breaks.</summary>
    public bool PostsState { get; set; }

    /// <summary>The folder that stores answers and commands for this agent until they have taken effect; null to store none.</summary>
    internal string? RequestFolder { get; set; }

    /// <summary>The folder for this program's renewed certificates; null if the program does not request any.</summary>
    internal string? RenewalFolder { get; set; }

    /// <summary>True for a short-lived connection that leaves nothing at the broker.</summary>
    public bool IsVisit { get; set; }

    /// <summary>Settings for splitting large messages into chunks and sending them.</summary>
    public TransferOptions Transfer { get; set; } = new();

    /// <summary>Settings for direct connections to other agents, without the broker.</summary>
    public DirectOptions Direct { get; set; } = new();

    /// <summary>How long an agent may be silent before it counts as gone.</summary>
    public PresenceOptions Presence { get; set; } = new();

    /// <summary>The broker's profile. Its file is read once, before the first connect.</summary>
    internal BrokerProfile Profile => _profile ??= BrokerProfile is { } file ? Mqtt.BrokerProfile.Read(file) : new();

    /// <summary>The MQTT version to use: the configured one, or the profile's if that is <c>auto</c>.</summary>
    internal string ProtocolWanted => Protocol == "auto" ? Profile.Protocol : Protocol;

    /// <summary>True if <see cref="KeepAlive"/> was set, so that no default replaces it.</summary>
    internal bool IsKeepAliveSet => _keepAlive is not null;

    /// <summary>True if a pause between attempts was set, so that it applies to every attempt.</summary>
    internal bool IsReconnectSet => _isReconnectSet;

    /// <summary>Tracks which MQTT version the broker accepts.</summary>
    internal ProtocolChoice Versions { get; } = new();

    /// <summary>
    /// Eight hexadecimal digits that identify this run at the broker. They are the same in every process of the run, and after a resume.
    /// </summary>
    internal string? Run =>
        Job is null ? null : Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{Prefix}/{Job}")).AsSpan(0, RunBytes));

    /// <summary>
    /// Creates the retry schedule of one connection. Short visits use the configured pauses, because they are few and a person waits for
    /// them.
    /// </summary>
    internal ReconnectPolicy NewReconnectPolicy() =>
        new(ReconnectAfter, ReconnectAtMost, _isReconnectSet || IsVisit, new Random(RandomNumberGenerator.GetInt32(int.MaxValue)))
        {
            Addresses = OtherBrokers.Count + 1,
            QuickAttempts =
                OtherBrokers.Count > 0 ? QuickPasses * (OtherBrokers.Count + 1)
                : IsCluster ? AttemptsAtBalancer
                : 0,
        };

    /// <summary>All addresses.</summary>
    internal BrokerList Brokers
    {
        get => new([Broker, .. OtherBrokers]);
        set => (Broker, OtherBrokers) = (value.Addresses[0], [.. value.Addresses.Skip(1)]);
    }

    /// <summary>Selects the address in use.</summary>
    internal BrokerTurn Turn { get; private set; } = new();

    /// <summary>The address in use.</summary>
    internal Uri Address => (int)(Turn.Number % (OtherBrokers.Count + 1)) is > 0 and var place ? OtherBrokers[place - 1] : Broker;

    /// <summary>True if the broker keeps subscriptions and messages for this program while it is offline.</summary>
    internal bool KeepsSession => SessionExpiry > TimeSpan.Zero && !IsCluster;

    /// <summary>True for a cluster with a single address, which is that of a load balancer.</summary>
    internal bool IsBalanced => IsCluster && OtherBrokers.Count == 0;

    /// <summary>The broker's host.</summary>
    internal string Host => Address.Host;

    /// <summary>True if the connection uses TLS.</summary>
    internal bool IsTls => BrokerAddress.IsTls(Broker);

    /// <summary>The broker's port.</summary>
    internal int Port => BrokerAddress.PortOf(Address);

    /// <summary>Copies the options, so that a run can change some of them.</summary>
    internal MqttOptions Copy()
    {
        var copy = (MqttOptions)MemberwiseClone();
        copy.Transfer = Transfer.Copy();
        copy.Turn = new();
        return copy;
    }

    /// <summary>Checks what can be checked without a broker.</summary>
    /// <exception cref="ChannelException">Options contradict each other, or one is invalid.</exception>
    internal void RequireUsable()
    {
        foreach (var broker in Brokers.Addresses.Where(static broker => broker is null || !BrokerAddress.IsUsable(broker)))
        {
            throw new ChannelException($"'{broker}' is not a broker address; write {BrokerAddress.Form}")
            {
                Fault = ChannelFault.BrokerUnreachable,
            };
        }

        if (Brokers.Fault is { } fault)
        {
            throw new ChannelException($"'{Brokers}' {fault}") { Fault = ChannelFault.BrokerUnreachable };
        }

        if (Protocol is not ("auto" or "5" or "3.1.1"))
        {
            throw new ChannelException($"'{Protocol}' is not a version of MQTT: write auto, 5 or 3.1.1")
            {
                Fault = ChannelFault.BrokerUnreachable,
            };
        }

        if (Password is not null && PasswordFile is not null)
        {
            throw new ChannelException("the login has both a password and a password file: remove one")
            {
                Fault = ChannelFault.BrokerUnreachable,
            };
        }

        if (CertificateFile is null != KeyFile is null)
        {
            throw new ChannelException("a certificate and its key go together: give both files, or neither")
            {
                Fault = ChannelFault.BrokerUnreachable,
            };
        }

        if (!IsTls && (CertificateFile ?? CaFile) is { } file)
        {
            throw new ChannelException($"{file} has no effect without TLS: write {BrokerAddress.WithTls(Broker)} for the broker's address")
            {
                Fault = ChannelFault.BrokerUnreachable,
            };
        }
    }
}
