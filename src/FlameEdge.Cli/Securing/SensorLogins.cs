using System.Security.Cryptography;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Identity;

namespace FlameEdge.Cli.Securing;

/// <summary>The passwords of a fleet's sensors: each in the sensor's folder, and their hashes in one file for the broker.</summary>
/// <param name="fleet">The fleet's folder.</param>
/// <param name="hashes">The broker's password file.</param>
internal sealed class SensorLogins(string fleet, string hashes)
{
    // 96 bits in hexadecimal digits, which the settings of small sensors accept.
    private const int PasswordLength = 24;
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>The file with a sensor's password.</summary>
    public string FileOf(string name) => Path.Combine(fleet, name, "password");

    /// <summary>True if the broker has a password for this sensor.</summary>
    public bool Has(string name) => Lines().Any(line => IsOf(line, name));

    /// <summary>Gives the broker the password from a sensor's folder. A sensor that has none in either place gets a random one.</summary>
    /// <returns>True if the broker's file has changed.</returns>
    /// <exception cref="StateException">The password is empty, or a file cannot be written.</exception>
    public bool Give(string name)
    {
        var file = FileOf(name);
        var book = new PasswordBook(hashes);
        if (!File.Exists(file))
        {
            if (Has(name))
            {
                return false;
            }

            IdentityFolder.Put(file, RandomNumberGenerator.GetHexString(PasswordLength, lowercase: true), OwnerOnly, overwrite: false);
        }

        var password = Read(file) is { Length: > 0 } line
            ? line
            : throw new StateException($"{file} is empty: write the sensor's password into its first line");
        if (Has(name) && book.IsRight(name, System.Text.Encoding.UTF8.GetBytes(password)))
        {
            return false;
        }

        book.Set(name, password);
        return true;
    }

    /// <summary>Deletes the passwords of sensors that leave. It also creates the broker's file, which mosquitto needs to start.</summary>
    public void Remove(IReadOnlyList<string> names)
    {
        if (!File.Exists(hashes) || names.Any(Has))
        {
            var others = Lines().Where(line => !names.Any(name => IsOf(line, name)));
            IdentityFolder.Put(hashes, string.Join('\n', others), OwnerOnly, overwrite: true);
        }

        foreach (var file in names.Select(FileOf).Where(File.Exists))
        {
            BusyFile.Delete(file);
        }
    }

    private static string Read(string file)
    {
        try
        {
            return PasswordText.Read(file);
        }
        catch (IOException error)
        {
            throw new StateException($"{file} cannot be read: {error.Message}", error);
        }
    }

    private static bool IsOf(string line, string name) => line.StartsWith($"{name}:", StringComparison.Ordinal);

    private string[] Lines() => File.Exists(hashes) ? File.ReadAllLines(hashes) : [];
}
