using System.Net;
using FlameEdge.Mqtt.Access;

namespace FlameEdge.Mqtt;

/// <summary>Address, login and limits of a broker within this process.</summary>
public sealed class EmbeddedBrokerOptions
{
    /// <summary>
    /// The address to listen on. By default only this computer can connect, because without certificates or passwords the broker asks for
    /// no login.
    /// </summary>
    public IPAddress Address { get; set; } = IPAddress.Loopback;

    /// <summary>The port to listen on. With 0, the broker takes a free port; read it from <see cref="EmbeddedBroker.Port"/>.</summary>
    public int Port { get; set; }

    /// <summary>
    /// PEM file with the authorities for clients' certificates. With this file, <c>CertificateFile</c> and <c>KeyFile</c>, the broker
    /// accepts only TLS, and a certificate's common name is the user. With <see cref="PasswordFile"/>, clients without a certificate can
    /// log in with a password.
    /// </summary>
    public string? CaFile { get; set; }

    /// <summary>PEM file with the broker's certificate.</summary>
    public string? CertificateFile { get; set; }

    /// <summary>PEM file with the private key of that certificate.</summary>
    public string? KeyFile { get; set; }

    /// <summary>
    /// File with users and hashes of their passwords, as <see cref="Identity.PasswordBook"/> writes it; null for no passwords. Without TLS,
    /// others on the network can read a password.
    /// </summary>
    public string? PasswordFile { get; set; }

    /// <summary>
    /// Passwords by user name, for example from user secrets. With any entry, the broker asks every client for a login. An entry replaces
    /// that of the same user in <see cref="PasswordFile"/>. A name has 1 to 36 characters of a-z, 0-9 and dashes.
    /// </summary>
    public IDictionary<string, string> Passwords { get; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>The topics that each user may write and read; null allows everything. Needs certificates or passwords.</summary>
    public AccessList? Access { get; set; }

    /// <summary>The maximum number of packets that wait for one client. Beyond it, the broker drops the oldest.</summary>
    public int QueueLimit { get; set; } = 100_000;

    /// <summary>
    /// The maximum size in bytes of the packets for one client that wait or are not acknowledged yet. Beyond it, the broker drops the
    /// oldest that waits.
    /// </summary>
    public long QueueBytes { get; set; } = 128 * 1024 * 1024;

    /// <summary>
    /// Largest message, in bytes. The broker announces it to clients of MQTT 5, and disconnects a client that sends a larger one.
    /// </summary>
    public int MaximumPacketBytes { get; set; } = 1024 * 1024;

    /// <summary>The clock for the expiry of sessions and for silent clients.</summary>
    internal TimeProvider Time { get; set; } = TimeProvider.System;

    internal bool HasPasswords => PasswordFile is not null || Passwords.Count > 0;

    internal bool IsTls => (CaFile ?? CertificateFile ?? KeyFile) is not null;

    /// <summary>The longest time to wait for the broker to stop.</summary>
    public TimeSpan StopTimeout { get; set; } = TimeSpan.FromSeconds(5);
}
