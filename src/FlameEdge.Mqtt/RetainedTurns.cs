namespace FlameEdge.Mqtt;

/// <summary>Lets the embedded broker handle either subscriptions or retained messages, but never both at once. Thread-safe.</summary>
/// <remarks>
/// MQTTnet copies the retained messages before it adds a subscription. A message that arrives in between never reaches the subscriber,
/// or comes before the older one of its topic. Packets of one kind share a turn, so many clients do not wait for each other one by one.
/// </remarks>
internal sealed class RetainedTurns
{
    private readonly Lock _gate = new();

    // The first turn is open. At most one of each kind waits behind it.
    private readonly List<Turn> _turns = [];

    /// <summary>Joins the next turn of a kind. Call <see cref="Leave"/> once for it, also if it has not begun.</summary>
    public Turn Join(bool isSubscription)
    {
        lock (_gate)
        {
            // The open turn takes no more packets once others wait.
            var turn = _turns.Skip(_turns.Count > 1 ? 1 : 0).FirstOrDefault(one => one.IsSubscription == isSubscription);
            if (turn is null)
            {
                turn = new(isSubscription);
                _turns.Add(turn);
            }

            turn.Packets++;
            _turns[0].Begun.TrySetResult();
            return turn;
        }
    }

    /// <summary>Ends a packet's part in a turn. After the last packet, the next turn begins.</summary>
    public void Leave(Turn turn)
    {
        lock (_gate)
        {
            if (--turn.Packets == 0)
            {
                _turns.Remove(turn);
                _turns.FirstOrDefault()?.Begun.TrySetResult();
            }
        }
    }

    /// <summary>Packets of one kind that the broker may handle side by side.</summary>
    internal sealed class Turn(bool isSubscription)
    {
        public bool IsSubscription { get; } = isSubscription;

        public TaskCompletionSource Begun { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public int Packets { get; set; }
    }
}
