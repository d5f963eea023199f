using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Access;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Testing;

namespace FlameEdge.Mqtt.Tests;

/// <summary>A file that a card has damaged grants no rights, and is not replaced.</summary>
public sealed class DamagedRightsTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(0x00, 0)]
    [InlineData(0x00, 64)]
    [InlineData(0xFF, 64)]
    public void No_reader_accepts_it(byte filling, int bytes)
    {
        var file = _folder["damaged"];
        byte[] content = [.. Enumerable.Repeat(filling, bytes)];
        File.WriteAllBytes(file, content);

        Assert.Throws<StateException>(() => AccessList.Read(file));
        Assert.Throws<StateException>(() => OwnKey.ReadOrCreate(file));
        Assert.Throws<CredentialsException>(() => new Credentials(new() { CaFile = file }, TimeProvider.System).Authorities());
        Assert.True(
            bytes == 0 ? !new PasswordBook(file).IsRight("any", []) : Record.Exception(new PasswordBook(file).Check) is StateException
        );
        Assert.True(bytes == 0 ? PasswordIn(file) == string.Empty : Record.Exception(() => PasswordIn(file)) is CredentialsException);
        Assert.Equal(content, File.ReadAllBytes(file));
    }

    [Theory]
    [InlineData("aaaaaaaaaaaa", "utf-8")]
    [InlineData("Größe über alles", "utf-8")]
    [InlineData("Größe über alles", "utf-16")]
    public void The_passwords_of_people_stay_as_they_are(string password, string encoding)
    {
        File.WriteAllText(_folder["password"], $"{password}\r\n", Encoding.GetEncoding(encoding));

        Assert.Equal(password, PasswordIn(_folder["password"]));
    }

    private static string? PasswordIn(string file) => new Credentials(new() { PasswordFile = file }, TimeProvider.System).Password();
}
