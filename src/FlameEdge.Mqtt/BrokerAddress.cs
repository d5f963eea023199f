using System.Diagnostics.CodeAnalysis;
using FlameEdge.Diagnostics;

namespace FlameEdge.Mqtt;

/// <summary>Parses and describes broker addresses.</summary>
internal static class BrokerAddress
{
    /// <summary>How an address is written, for messages.</summary>
    public const string Form = "mqtt://host:port, mqtts://host:port for TLS, or ws://host/path and wss://host/path for WebSockets";

    /// <summary>
    /// Parses an address. <c>host:port</c> and <c>host</c> mean <c>mqtt://</c>. User and password are not allowed, and only WebSockets have
    /// a path.
    /// </summary>
    public static bool TryParse(string text, [NotNullWhen(true)] out Uri? broker) =>
        Uri.TryCreate(text.Contains("://", StringComparison.Ordinal) ? text : $"mqtt://{text}", UriKind.Absolute, out broker)
        && IsUsable(broker)
        && broker is { Host.Length: > 0, UserInfo: "", Query: "", Fragment: "" }
        && (IsWebSocket(broker) || broker.AbsolutePath is "" or "/");

    /// <summary>True if the address is absolute and has a supported scheme.</summary>
    public static bool IsUsable(Uri broker) => broker is { IsAbsoluteUri: true, Scheme: "mqtt" or "mqtts" or "ws" or "wss" };

    /// <summary>True if the broker is reached over WebSockets.</summary>
    public static bool IsWebSocket(Uri broker) => broker.Scheme is "ws" or "wss";

    /// <summary>Whether the connection is encrypted.</summary>
    public static bool IsTls(Uri broker) => broker.Scheme is "mqtts" or "wss";

    /// <summary>The port in the address, or else MQTT's default port.</summary>
    public static int PortOf(Uri broker) =>
        broker.Port > 0 ? broker.Port
        : IsTls(broker) ? 8883
        : 1883;

    /// <summary>The broker's host and port, for messages.</summary>
    public static string NameOf(Uri broker) => $"{broker.Host}:{PortOf(broker)}";

    /// <summary>The broker's WebSocket address, with <c>/mqtt</c> as the default path; null for plain MQTT.</summary>
    public static string? WebSocketOf(Uri broker) =>
        IsWebSocket(broker)
            ? $"{broker.Scheme}://{broker.Authority}{(broker.AbsolutePath.Length > 1 ? broker.AbsolutePath : "/mqtt")}"
            : null;

    /// <summary>The broker's host with the matching TLS scheme.</summary>
    public static string WithTls(Uri broker) => IsWebSocket(broker) ? $"wss://{broker.Host}" : $"mqtts://{broker.Host}";

    /// <summary>Hides the password in an invalid address, for messages. The password may contain spaces.</summary>
    public static string Shown(string text) =>
        text.Contains('@', StringComparison.Ordinal) ? Passwords.Hide(text.Replace(" ", "", StringComparison.Ordinal)) : text;
}
