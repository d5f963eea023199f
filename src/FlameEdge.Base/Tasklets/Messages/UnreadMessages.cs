using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Tasklets.Messages;

/// <summary>The messages that wait for the role, in order of arrival. When there are too many, their senders wait. Thread-safe.</summary>
internal sealed class UnreadMessages(MessageReports reports)
{
    /// <summary>With <see cref="MostBytes"/>, this bounds the memory of a role that reads slowly.</summary>
    public const int MostMessages = 1024;

    private const int MostBytes = 16 * MessageChannel.MaximumBytes;

    // A faulty sender can name any number of types.
    private const int MostDroppedTypes = 256;
    private const string Limit = "the limit of 1024 messages or 16 MiB";
    private const string Remedy = "Receive the types in one stream, with ReceiveAsync<T1, T2>";

    private readonly Lock _gate = new();
    private readonly LinkedList<UnreadMessage> _messages = [];
    private readonly List<string> _wanted = [];
    private readonly HashSet<string> _droppedTypes = new(StringComparer.Ordinal);
    private readonly Signal _taken = new();
    private long _bytes;
    private bool _isClosed;

    public bool IsFull
    {
        get
        {
            lock (_gate)
            {
                return _messages.Count >= MostMessages || _bytes >= MostBytes;
            }
        }
    }

    /// <summary>Adds a message. Only the channel's one reader calls this, after <see cref="WaitForRoomAsync"/>.</summary>
    public void Add(UnreadMessage message)
    {
        lock (_gate)
        {
            if (!_isClosed)
            {
                _messages.AddLast(message);
                _bytes += message.Body.Length;
                return;
            }
        }

        DropAtEnd(message);
    }

    public async Task WaitForRoomAsync(CancellationToken cancellationToken)
    {
        for (var taken = _taken.Next; IsFull; taken = _taken.Next)
        {
            await taken.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Records that a stream reads these types, until <see cref="Unwant"/>.</summary>
    /// <exception cref="InvalidOperationException">Messages of one of these types were dropped for room.</exception>
    public void Want(string[] types)
    {
        lock (_gate)
        {
            if (Array.Find(types, _droppedTypes.Contains) is { } type)
            {
                throw new InvalidOperationException(
                    $"Messages of type {type} were dropped: they reached {Limit} while the role received another type. {Remedy}"
                );
            }

            _wanted.AddRange(types);
        }
    }

    public void Unwant(string[] types)
    {
        lock (_gate)
        {
            Array.ForEach(types, type => _wanted.Remove(type));
        }
    }

    /// <summary>Removes the oldest message of one of these types; null if there is none.</summary>
    public UnreadMessage? Take(string[] types) => Remove(type => Array.IndexOf(types, type) >= 0);

    /// <summary>Drops the oldest message that no stream reads, if such messages block those that a stream waits for.</summary>
    public void MakeRoom()
    {
        UnreadMessage? oldest;
        lock (_gate)
        {
            oldest = IsFull ? Remove(type => !_wanted.Contains(type)) : null;
            if (oldest is not null && _droppedTypes.Count < MostDroppedTypes)
            {
                _droppedTypes.Add(oldest.Type);
            }
        }

        if (oldest is not null)
        {
            Drop(oldest, $"unread messages of type {TypeOf(oldest)} reached {Limit} while the role received another type. {Remedy}");
        }
    }

    /// <summary>Drops all messages, also those that arrive later.</summary>
    public void Close()
    {
        lock (_gate)
        {
            _isClosed = true;
        }

        while (Remove(static _ => true) is { } message)
        {
            DropAtEnd(message);
        }
    }

    private static string TypeOf(UnreadMessage message) => Excerpt.Of(message.Type).ReplaceLineEndings(" ");

    private UnreadMessage? Remove(Func<string, bool> isOfType)
    {
        lock (_gate)
        {
            for (var node = _messages.First; node is not null; node = node.Next)
            {
                if (isOfType(node.Value.Type))
                {
                    _messages.Remove(node);
                    _bytes -= node.Value.Body.Length;
                    _taken.Send();
                    return node.Value;
                }
            }

            return null;
        }
    }

    private void DropAtEnd(UnreadMessage message) => Drop(message, $"the role has ended, and has not received this {TypeOf(message)}");

    private void Drop(UnreadMessage message, string why) => reports.Drop("unread", $"a message from {message.From}", why);
}
